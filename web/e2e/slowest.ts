// A reporter that ends each run with the specs that took longest. Playwright's own list leaves out every spec whose
// tests run in parallel, which all of ours do.
import { relative } from "node:path";
import type { FullConfig, Reporter, Suite } from "@playwright/test/reporter";

const SHOWN = 10;

interface SpecTime {
  file: string;
  tests: number;
  milliseconds: number;
}

function timesOfSpecs(suite: Suite): SpecTime[] {
  const specs = new Map<string, SpecTime>();
  for (const { location, results } of suite.allTests()) {
    // With `--list`, no test has run.
    if (results.length === 0) continue;
    const spec = specs.get(location.file) ?? { file: location.file, tests: 0, milliseconds: 0 };
    spec.tests += 1;
    for (const { duration } of results) spec.milliseconds += duration;
    specs.set(location.file, spec);
  }
  return [...specs.values()];
}

export default class SlowestSpecs implements Reporter {
  #root = "";
  #suite: Suite | undefined;

  onBegin(config: FullConfig, suite: Suite): void {
    this.#root = config.rootDir;
    this.#suite = suite;
  }

  onEnd(): void {
    const specs = this.#suite ? timesOfSpecs(this.#suite) : [];
    if (specs.length < 2) return;

    specs.sort((one, other) => other.milliseconds - one.milliseconds);
    console.log("\nThe slowest specs, each with the sum of its tests' times:");
    for (const { file, tests, milliseconds } of specs.slice(0, SHOWN)) {
      const seconds = (milliseconds / 1000).toFixed(1).padStart(7);
      console.log(`${seconds} s  ${relative(this.#root, file)} (${tests} ${tests === 1 ? "test" : "tests"})`);
    }
  }
}
