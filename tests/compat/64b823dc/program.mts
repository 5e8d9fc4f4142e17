// A program for what release 64b823dc added to the package: the worst harm, and the element, which a server can import.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type Example, explore } from "fencelab";
import "fencelab/element";

const explored = explore(readFileSync("programs/stock.tl", "utf8"), { policies: true });
const worst: Example | undefined = explored.worst;
assert.ok(worst?.text.includes("acquire"));

const ofPolicies: (Example | undefined)[] = explored.policies.map((policy) => policy.worst);
assert.ok(ofPolicies.some((example) => example !== undefined));
