// A browser's samples differ in what the reader had done, so each needs a test of its own. None may be left without one.
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";
import { samplesIn } from "./samples";

const FOLDERS = ["frames", "links", "local-storage", "progress", "scorm", "session-storage", "splice"];

test("a spec opens every sample", () => {
  const here = new URL(".", import.meta.url);
  const sources = readdirSync(here).map((name) => readFileSync(new URL(name, here), "utf8"));
  const unused = FOLDERS.flatMap(samplesIn).filter(
    (sample) => !sources.some((source) => source.includes(`${sample}"`)),
  );
  expect(unused).toEqual([]);
});
