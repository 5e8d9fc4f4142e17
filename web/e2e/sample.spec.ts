// A sampled sweep leaves out no item and no variant.
import { expect, test } from "@playwright/test";
import { IS_WHOLE, inBothLangs, sampleFor } from "./sample";

const VARIANTS = inBothLangs([{ width: 320 }, { width: 1100 }]);

test("each item is tried once, or in a whole sweep in each variant", () => {
  const items = [..."abcdef"];
  const samples = VARIANTS.map((variant) => sampleFor(items, variant, VARIANTS).join(""));
  expect(samples).toEqual(IS_WHOLE ? Array(4).fill("abcdef") : ["ae", "bf", "c", "d"]);
});

test("a variant without any item is an error, and not a test that passes", () => {
  expect(() => sampleFor([], VARIANTS[0], VARIANTS)).toThrow("none of 0 items");
});
