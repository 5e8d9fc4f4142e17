// The installed package works in the test runners and the fake browsers that its users have.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { output, project, tool } from "./project.mjs";

const { place } = project(["happy-dom", "jest-environment-jsdom", "vitest"]);

/** A test file, for a runner whose fake timers are in the object `timers`. */
const tests = (timers) => `
  test("a lease follows the fake timers", () => {
    ${timers}.useFakeTimers();
    const locks = new LeaseManager({ clock: () => Date.now(), lease: 10_000 });
    expect(locks.acquire({ lock: "锁", client: "A" }).expiresAt).toBe(Date.now() + 10_000);
    ${timers}.advanceTimersByTime(10_000);
    expect(locks.acquire({ lock: "锁", client: "B" }).granted).toBe(true);
    ${timers}.useRealTimers();
  });

  test("a failure names the worker's line, and the runner's own fake timers are refused", async () => {
    const lineOf = (error) => error.stack.split("\\n")[1].match(/(\\w+\\.test\\.\\w+:\\d+):/)[1];
    let line;
    const options = {
      workers: ["A", "B"],
      async run({ store }) {
        const { value } = await store.row("visits");
        await new Promise((resolve) => setTimeout(resolve, Date.now() % 2));
        line = lineOf(new Error()); await store.write({ row: "visits", value: value ?? 0 });
      },
      replay: "turns 1, pause 1.2",
    };
    const failure = await everyPause(options).catch((error) => error);
    expect(failure.message).toContain("before its write arrives (" + line + ")");

    ${timers}.useFakeTimers();
    await expect(everyPause(options)).rejects.toThrow("useRealTimers");
    ${timers}.useRealTimers();
  });

  test("equality sees a store's values", () => {
    const store = (total) => new FencedStore("any", { rows: { account: { total, opened: new Date(0) } } });
    expect(store(1).row("account").value).toStrictEqual({ total: 1, opened: new Date(0) });
    expect(store(1)).toEqual(store(1));
    expect(store(1)).not.toEqual(store(2));
  });

  test("a figure keeps its text", async () => {
    const text = "lock L\\n0s A acquire";
    document.body.innerHTML = "<fencelab-timeline>" + text + "</fencelab-timeline><fencelab-quiz></fencelab-quiz>";
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect(document.querySelector("fencelab-timeline").text.trim()).toBe(text);
    expect(run(text).passed).toBe(true);
  });
`;

test("Jest with jsdom", () => {
  const requires = `
    const { FencedStore, LeaseManager, run } = require("fencelab");
    const { everyPause } = require("fencelab/test");
    for (const entry of ["draw", "markdown-it", "element", "quiz"]) require("fencelab/" + entry);`;
  writeFileSync(join(place, "jest.test.cjs"), requires + tests("jest"));
  const config = { testEnvironment: "jsdom", testRegex: "jest.test.cjs", transform: {} };
  output(tool("web/e2e", "jest"), ["--config", JSON.stringify(config)], place);
});

test("Vitest with happy-dom", () => {
  const imports = `
    import { FencedStore, LeaseManager, run } from "fencelab";
    import { everyPause } from "fencelab/test";
    import "fencelab/element";
    import "fencelab/quiz";
    import { expect, test, vi } from "vitest";`;
  writeFileSync(join(place, "vitest.test.mjs"), imports + tests("vi"));
  output(tool("web/e2e", "vitest"), ["run", "--environment=happy-dom", "vitest.test.mjs"], place);
});
