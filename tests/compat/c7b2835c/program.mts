// A program for what release c7b2835c added to the package: kinds of fault, and leases without an end.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { explore, type FaultKind } from "fencelab";

const forever = readFileSync("programs/forever.tl", "utf8");
assert.equal(explore(forever, { faultKinds: ["crash"] }).answer, "broken");

const safe: { answer: string; faultKinds: FaultKind[] } = explore(forever, { faultKinds: ["duplicate"] });
assert.deepEqual([safe.answer, safe.faultKinds], ["safe", ["duplicate"]]);

const needsLongPause: boolean = explore(readFileSync("programs/stock.tl", "utf8")).needsLongPause;
assert.ok(needsLongPause);
