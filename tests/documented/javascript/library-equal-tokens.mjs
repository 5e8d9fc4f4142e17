import assert from "node:assert/strict";
import { FencedStore } from "fencelab";

const orders = new FencedStore("operation");
const first = { row: "order 1", value: "packed", token: 42n, operation: 1 };
assert(orders.write(first).accepted);
assert(orders.write({ ...first, value: "shipped", operation: 2 }).accepted);

assert.deepEqual(orders.write(first), { accepted: false, reason: "old-operation", last: 2 });
