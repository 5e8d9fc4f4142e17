// A program for what release 6db2e749 added to the package: the short sentence, and fixes other than a token check.
import assert from "node:assert/strict";
import { explore } from "fencelab";

const { fix } = explore("store S = 1\nA write -1\nB write -1\n", { fix: true });
assert.ok(fix);

const { answer, shortSentence } = explore(fix.text);
assert.equal(answer, "safe");
assert.ok(shortSentence.en.length > 0 && shortSentence.zh.length > 0);
