import { FencedStore, toJSON } from "fencelab";

const store = new FencedStore("greater");
store.write({ token: 2n ** 53n, value: "x" });
console.log(store.write({ token: 2n ** 53n + 1n, value: "y" }).accepted); // true
const { value, watermark } = store.row();
console.log(toJSON({ value, watermark })); // {"value":"y","watermark":"9007199254740993"}
