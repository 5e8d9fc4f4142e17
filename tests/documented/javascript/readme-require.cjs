const { run } = require("fencelab");
console.log(run("").outcome.kind); // no-writes
