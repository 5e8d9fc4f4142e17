import { explore } from "fencelab";

const program = `
lock L  lease 10s
store Stock = "1"
worker A, B:
  acquire
  read
  if value > 0: write -1
  release
always Stock >= 0
`;
const { answer, broken } = explore(program);
console.log(answer); // broken
// An order in which both workers read 1, as a timeline.
console.log(broken[0]?.text);
console.log(explore(program.replace("write -1", "write -1 min 0")).answer); // safe
const endless = program.replace("10s", "forever");
console.log(explore(endless).answer); // safe
console.log(explore(endless, { faultKinds: ["failover"] }).answer); // broken
