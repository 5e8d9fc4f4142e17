import assert from "node:assert/strict";
import { test } from "node:test";
import { warnIfUnknown } from "../frame/options";

test("only an unknown value gets a warning, which has the right one", (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  warnIfUnknown("attempts", "first", false);
  warnIfUnknown("attempts", null, false);
  warnIfUnknown("attempts", "First", false);
  warnIfUnknown("verdict", "hide", true);

  assert.deepEqual(
    warn.mock.calls.map((call) => call.arguments[0]),
    [
      `Fencelab doesn't know attempts="First". Write attempts="first" or attempts="best".`,
      'Fencelab不认识verdict="hide"。请写成verdict="hidden"。',
    ],
  );
});
