// Lessons in a learning management system: scorm-again stands for one.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { readFileSync } from "node:fs";
import { test } from "./fixtures";
import { answer, download, itemsOf, typeOf } from "./scorm-package";

const API = readFileSync(new URL("node_modules/scorm-again/dist/scorm12.min.js", import.meta.url));

interface Cmi {
  suspend_data: string;
  interactions?: Record<string, { id: string }>;
  core: { lesson_status: string; score: { raw: string } };
}

class System {
  private constructor(
    readonly page: Page,
    readonly files: Record<string, Uint8Array>,
  ) {}

  // Puts a package into the system.
  static async take(page: Page, path: string): Promise<System> {
    const system = new System(page, await download(page, path));
    await page.route("**/lms/**", async (route) => {
      const name = new URL(route.request().url()).pathname.split("/lms/")[1] ?? "";
      const file = name === "api.js" ? API : system.files[name];
      const contentType = typeOf(name);
      await (file ? route.fulfill({ contentType, body: Buffer.from(file) }) : route.fulfill({ status: 404 }));
    });
    return system;
  }

  async launch(kept: Cmi | undefined): Promise<FrameLocator> {
    const html = `<!doctype html><script src="api.js"></script>
      <script>API = new Scorm12API(); ${kept ? `API.loadFromJSON(${JSON.stringify(kept)}, "cmi");` : ""}</script>
      <iframe width="1000" height="900" src="index.html"></iframe>`;
    await this.page.route("**/lms/launch", (route) => route.fulfill({ contentType: "text/html", body: html }));
    await this.page.goto("/lms/launch");
    const frame = this.page.frameLocator("iframe");
    await frame.locator("fencelab-quiz").last().scrollIntoViewIfNeeded();
    await expect(frame.locator("fencelab-quiz").last()).toHaveAttribute("data-awake");
    return frame;
  }

  // What the system knows now.
  cmi(): Promise<Cmi> {
    return this.page.evaluate(() => JSON.parse(JSON.stringify((globalThis as unknown as { API: { cmi: Cmi } }).API.cmi)) as Cmi);
  }

  async leave(): Promise<Cmi> {
    await this.page.evaluate(() => document.querySelector("iframe")?.remove());
    return this.cmi();
  }
}

test("launch, answer, leave, return, finish", async ({ page }) => {
  const system = await System.take(page, "/en/scorm/07-misconceptions.zip");
  const items = itemsOf(system.files);
  const [first, ...rest] = items;
  if (!first) throw new Error("the lesson has no questions");
  let frame = await system.launch(undefined);
  expect((await system.cmi()).core).toMatchObject({ lesson_status: "incomplete", score: { raw: "" } });

  const question = frame.locator(`[data-item="${first.id}"]`);
  await answer(question, first);
  const score = String(Math.round(100 / items.length));
  await expect.poll(async () => (await system.cmi()).core.score.raw).toBe(score);
  await question.getByRole("button", { name: "Try again" }).click();
  const left = await system.leave();
  expect(left.core).toMatchObject({ lesson_status: "incomplete", score: { raw: score } });

  // On another computer.
  frame = await system.launch(left);
  expect((await system.cmi()).core.score.raw, "nothing is reported before an answer").toBe(score);
  for (const item of rest) await answer(frame.locator(`[data-item="${item.id}"]`), item);
  await expect.poll(async () => (await system.cmi()).core).toMatchObject({ lesson_status: "completed", score: { raw: "100" } });
  const done = await system.leave();
  const reported = Object.values(done.interactions ?? {});
  expect(reported.map(({ id }) => id).sort()).toEqual(items.map(({ id }) => id).sort());
  for (const one of reported) expect(one).toMatchObject({ type: "fill-in", student_response: "correct", result: "correct" });
  frame = await system.launch(done);
  await expect(frame.locator(`[data-item="${rest[0]?.id}"] [data-right=true]`)).toBeVisible();
});

test("a belief is reported again to a system that restores only the state", async ({ page }) => {
  const system = await System.take(page, "/zh/scorm/07-misconceptions.zip");
  const question = (await system.launch(undefined)).locator("[data-item=colleague-uuid]");
  await question.locator("input[value=unique]").check();
  await question.locator("[type=submit]").click();
  await expect(question.locator(".fl-feedback")).toBeVisible();
  const { interactions, ...rest } = await system.leave();
  expect(interactions?.[1]).toMatchObject({ student_response: expect.stringMatching(/^uuid: .*\p{Script=Han}/u), result: "wrong" });
  await system.launch(rest);
  await expect.poll(async () => (await system.cmi()).interactions).toEqual(interactions);
});

for (const lesson of ["02-timeline", "06-limits"]) {
  test(`${lesson}: everything answered and changed fits into what the system keeps`, async ({ page }) => {
    const system = await System.take(page, `/zh/scorm/${lesson}.zip`);
    const items = itemsOf(system.files);
    let frame = await system.launch(undefined);
    // As if the reader had done it all.
    await frame.locator("body").evaluate(
      (_, { lesson, items, html }) => {
        for (const { id, solution, choices } of items) {
          const given = solution || choices.at(0)?.id || "a b c d";
          localStorage.setItem(`fencelab:1:${lesson}:quiz:${id}`, `${given}\t2`);
          if (solution) localStorage.setItem(`fencelab:1:${lesson}:${id}`, solution);
        }
        for (const island of new DOMParser().parseFromString(html, "text/html").querySelectorAll("fencelab-timeline[name]")) {
          const data = island.querySelector("script")?.textContent;
          if (!data) continue;
          const { name, text } = JSON.parse(data) as { name: string; text: string };
          localStorage.setItem(`fencelab:1:${lesson}:${name}`, text.replaceAll(/\d+s/g, (it) => `${Number.parseInt(it, 10) + 3}s`));
        }
      },
      // A figure that's awake has dropped its data.
      { lesson, items, html: new TextDecoder().decode(system.files["index.html"]) },
    );
    const stored = (): Promise<Record<string, string>> => frame.locator("body").evaluate(() => ({ ...localStorage }) as Record<string, string>);
    const all = await stored();
    expect(Object.keys(all).length).toBeGreaterThan(items.length);
    const { suspend_data } = await system.leave();
    expect(suspend_data.length).toBeLessThanOrEqual(4_096);
    expect(await page.evaluate(() => localStorage.length), "the next student finds nothing").toBe(0);
    frame = await system.launch({ suspend_data, core: { lesson_status: "incomplete", score: { raw: "" } } });
    await expect.poll(stored).toEqual(all);
  });
}
