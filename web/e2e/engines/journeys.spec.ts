// The main journeys, in Firefox and in WebKit. The other specs cover the details, in Chromium.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { test as base, expect } from "@playwright/test";
import { actions, type Level } from "../level";
import type { Browser, Point } from "./browser";
import { startFirefox } from "./firefox";
import { Mirror } from "./mirror";
import { View } from "./view";
import { startWebKit } from "./webkit";

// `course` is another origin, which embeds the site.
const test = base.extend<{ site: Mirror; course: Mirror }>({
  site: ({ baseURL }, use) => mirrored(baseURL, use),
  course: ({ baseURL }, use) => mirrored(baseURL, use),
});

async function mirrored(baseURL: string | undefined, use: (mirror: Mirror) => Promise<void>): Promise<void> {
  const mirror = await Mirror.start(baseURL ?? "");
  await use(mirror);
  mirror.stop();
  expect(mirror.errors, "errors in pages").toEqual([]);
}

const HANDLE = "[data-handle] :is(circle, .fl-thumb)";
const RIGHT = "[data-right=true]";
const TEXT = "textarea.fl-text";

for (const [engine, start] of Object.entries({ Firefox: startFirefox, WebKit: startWebKit })) {
  test.describe(engine, () => {
    // Starting a browser takes longer than a journey, so they share one.
    test.describe.configure({ mode: "default" });
    let browser: Browser;
    let page: View;
    let close: Browser["close"] | undefined;

    test.beforeAll(async () => {
      browser = await start();
      [page, close] = [new View(browser), browser.close];
    });
    test.afterAll(() => close?.());

    // Opens a question on a page of its own.
    async function ask(site: Mirror, path: string, kind: string): Promise<void> {
      await page.open(site.address + path);
      await page.wake("fencelab-quiz");
      await page.sees(`[data-kind=${kind}]`);
      expect(await page.has("[data-right]"), "it's unanswered").toBe(false);
    }

    // What the clipboard has, as another site gets it from the keyboard.
    async function pasted(course: Mirror): Promise<string> {
      await page.open(course.pageWith("<textarea></textarea>"));
      await page.click("textarea");
      await browser.paste();
      await page.reads("textarea", /./);
      return page.read("textarea");
    }

    test("a drag loses a write, a rule saves it, and keys move the handle", async ({ site }) => {
      await page.open(`${site.address}/zh/`);
      await page.wake("fencelab-timeline");
      await page.sees("[data-outcome=overwritten]");
      await page.slide(await page.hold(HANDLE), -350);
      await page.sees("[data-outcome=in-order]");
      await browser.up();
      await page.slide(await page.hold(HANDLE), 350);
      await page.sees("[data-outcome=overwritten]");
      await browser.up();
      await page.click(".fl-switch input:not(:checked)");
      await page.sees("[data-outcome=late-refused]");
      await page.click(HANDLE);
      await browser.press("Home");
      await page.sees("[data-outcome=in-order]");
      await browser.press("End");
      await page.sees("[data-outcome=late-refused]");
    });

    test("Chinese has gaps around letters, and around digits where the browser can draw them", async ({ site }) => {
      await page.open(`${site.address}/zh/glossary/`);
      expect(await page.run(gapsIn, "存储S记住")).toBeGreaterThan(1);
      // With these gaps, WebKit draws the 4 on top of the 2.
      expect((await page.run(gapsIn, "令牌42的写入")) > 1).toBe(engine !== "WebKit");
    });

    test("exploring finds an order that breaks it, and proves the fix", async ({ site }) => {
      await page.open(`${site.address}/en/embed/06-limits/derived/`);
      await page.wake("fencelab-timeline");
      await page.click(".fl-break");
      await page.sees("[data-answer=broken]");
      await page.sees(".fl-example [data-awake] [data-outcome=overwritten]");
      await page.click(".fl-tried-fix button");
      await page.sees("[data-answer=safe]");
    });

    test("the self-test names a belief, and shows it fail", async ({ site }) => {
      const current = "[data-awake] .fl-question:not(.fl-other-question)";
      await page.open(`${site.address}/zh/self-test/`);
      for (let number = 1; number <= 10; number += 1) {
        await page.reads(`${current} .fl-title`, new RegExp(`第${number}题`));
        await page.click(`${current} input`);
        await page.click(`${current} [name=next]:enabled`);
      }
      await page.click(".fl-watch > summary");
      await page.sees(".fl-watch[open] .fl-alive > [data-awake]");
    });

    test("SQLite finds an order that breaks a script", async ({ site }) => {
      await page.open(`${site.address}/zh/lab/sql/`);
      await page.sees("[name=check]:enabled");
      await page.click("[name=check]");
      await page.sees("[data-answer=broken]");
      await page.reads(".fl-sql-results", /70.*20/s);
    });

    test("in a lesson, a prediction runs, a wrong choice is refuted, and a reload keeps the answer", async ({
      site,
    }) => {
      await page.open(`${site.address}/zh/02-timeline/`);
      const [guess, choice] = ["[data-item=close]", "[data-item=renewed-and-checked]"];
      await page.wake(`fencelab-quiz:has(${guess})`);
      await page.click(`${guess} input[value="1"]`);
      await page.click(`${guess} [type=submit]`);
      await page.sees(`${guess}[data-chosen=right] .fl-mark-of-choice`);
      await page.sees(`${guess} [data-awake] [data-outcome]`);
      await page.wake(`fencelab-quiz:has(${choice})`);
      await page.click(`${choice} input[value=fresh]`);
      await browser.press("Enter");
      await page.sees(`${choice} .fl-alive [data-awake] [data-outcome=overwritten]`);
      await page.reload();
      await page.wake(`fencelab-quiz:has(${choice})`);
      await page.click(".fl-progress [value=renewed-and-checked]");
      await page.sees(`${choice} [data-right=false]`);
    });

    for (const [kind, path, answer] of [
      ["happened", "/zh/embed/01-two-executors/asleep-overwrites/", "replaced"],
      ["schedule", "/en/embed/01-two-executors/which-renewals/", "long-pause"],
    ] as const) {
      test(`a "${kind}" question is answered from its pictures`, async ({ site }) => {
        await ask(site, path, kind);
        await page.click(`input[value=${answer}]`);
        await page.sees(`${kind === "schedule" ? ".fl-pictures > .fl-on " : ""}.fl-asked-picture svg`);
        await page.click("[type=submit]");
        await page.sees(RIGHT);
      });
    }

    test('an "order" exercise is solved by choosing its steps', async ({ site }) => {
      await ask(site, "/zh/embed/01-two-executors/order-of-two/", "order");
      for (const step of ["one-acquires", "one-stands-still", "lease-ends", "two-acquires"]) {
        await page.click(`button[value=${step}]`);
        await page.sees(`button[value=${step}][aria-pressed=true]`);
      }
      await page.click("[type=submit]");
      await page.sees(RIGHT);
    });

    test('a "break" exercise is solved by dragging', async ({ site }) => {
      await ask(site, "/en/embed/01-two-executors/outlast-the-delay/", "break");
      await page.slide(await page.hold(HANDLE), 500);
      await browser.up();
      await page.sees(RIGHT);
    });

    test('a "place" exercise is solved by dragging to a moment', async ({ site }) => {
      await ask(site, "/zh/embed/01-two-executors/during-the-report/", "place");
      const distance = (await page.run(widthOfSecond)) * 45;
      await page.slide(await page.hold(HANDLE), distance);
      await browser.up();
      await page.sees(RIGHT);
    });

    test('a "fix" exercise rejects one option, and accepts another', async ({ site }) => {
      await ask(site, "/en/embed/02-timeline/right-at-every-moment/", "fix");
      await page.choose(".fl-offers button", "Make the lease half as long");
      await page.reads(".fl-so-far", "A still wrote");
      await page.choose(".fl-offers button", "The database compares each write's token");
      await page.sees(RIGHT);
    });

    test("a level is broken and fixed, and its code is copied", async ({ site, course }) => {
      const address = `${site.address}/en/levels/price/`;
      const data = /<script type="application\/json">(.*?)<\/script>/.exec(await (await fetch(address)).text())?.[1];
      const { versions } = (JSON.parse(data ?? "") as { level: Level }).level;
      await page.open(address);
      await page.wake("fencelab-level");
      await page.click("button[name=reject]");
      await page.click('button[name=line][value="6"]');
      for (const action of actions(versions[0].schedule)) await page.click(`button[value="${action}"]`);
      await page.sees(".fl-must[data-broken]");
      await page.click("button[name=fix]");
      await page.click(`[name=patch][value=${versions.find((it) => it.verdict === "safe")?.id}]`);
      await page.sees(RIGHT);
      await page.click("button[name=copy]");
      await page.reads(".fl-level-copied", "Copied.");
      expect(await pasted(course)).toContain("def publish_price");
    });

    test("a challenge's keys type into its script, and SQLite breaks it", async ({ site }) => {
      await page.open(`${site.address}/en/levels/sql-price/`);
      await page.wake("fencelab-level");
      await page.until(async () => expect(await page.run(hasCodeMirror)).toBe(true));
      await page.run(() => {
        const field = document.querySelector("textarea");
        field?.setSelectionRange(field.value.indexOf(":price"), field.value.indexOf("\nWHERE"));
        // Only touch screens show the keys, and these browsers can't pretend to have one.
        document.querySelector<HTMLElement>(".fl-sql-keys")?.style.setProperty("display", "grid");
      });
      await page.click(".fl-sql-keys button");
      await page.reads(TEXT, "SET price = :token\n");
      await page.click("button[name=check]");
      await page.sees(".fl-challenge[data-stage=replay]");
    });

    test("what was typed survives a reload, and the first copied link opens it", async ({ site, course }) => {
      const note = "#me";
      await page.open(`${site.address}/en/lab/`);
      await page.wake("fencelab-timeline");
      await page.until(async () => expect(await page.run(hasCodeMirror)).toBe(true));
      await page.click("fl-editor");
      await browser.type("20s B rel");
      await page.until(async () => expect(await page.run(markedCompletion)).toBe("release"));
      await browser.press("Enter");
      await browser.type(`${note} 甲`);
      await page.reads(TEXT, `20s B release ${note} 甲`);
      await browser.press("Tab");
      expect(await page.run(() => document.activeElement?.localName), "Tab leaves the editor").not.toBe("fl-editor");
      await page.until(async () =>
        expect(await page.run(() => localStorage.getItem("fencelab:1:lab:lab"))).toContain(note),
      );
      await page.reload();
      await page.wake("fencelab-timeline");
      await page.reads(TEXT, note);
      const text = await page.read(TEXT);
      await page.click(".fl-lab-menu > summary");
      await page.click("[data-export=link]");
      await page.reads(".fl-share-said", /./);
      expect(await page.read(".fl-share-said")).toBe("The link is copied.");
      // At the other origin, nothing is stored.
      await page.open((await pasted(course)).replace(site.address, course.address));
      await page.sees(".fl-note-link");
      await page.reads(TEXT, text);
    });

    test("an embedded figure fits its frame, can be dragged, and tells the page", async ({ site, course }) => {
      await page.open(
        course.pageWith(`
          <output style="position: fixed; bottom: 0"></output>
          <script>addEventListener("change", ({ detail }) => (document.querySelector("output").value = detail.outcome), true)</script>
          <fencelab-figure lesson="00-front" name="first" lang="en" theme="dark"></fencelab-figure>
          <script src="${site.address}/embed.js"></script>`),
      );
      // The frame has loaded once it has asked for a height.
      await page.sees('iframe[style*="height"]:not([style*=rem])');
      const frame = new View(browser, "frame");
      await frame.sees("fencelab-timeline[data-awake]");
      await page.until(async () => {
        const outer = await page.run(() => document.querySelector("iframe")?.clientHeight ?? 0);
        expect(
          Math.abs(outer - (await frame.run(() => document.body.offsetHeight))),
          "room left or missing",
        ).toBeLessThanOrEqual(1);
      });
      const paper = await frame.run(() => getComputedStyle(document.body).backgroundColor);
      expect(Math.max(...(paper.match(/\d+/g) ?? []).map(Number)), `${paper} is dark`).toBeLessThan(64);
      await frame.click(".fl-switch input:not(:checked)");
      await page.reads("output", "late-refused");
      const distance = (await frame.run(widthOfSecond)) * -16;
      await frame.slide(await frame.hold(HANDLE), distance);
      await browser.up();
      await frame.reads("[data-outcome]", "A writes 90 in time, and then B changes it to 95.");
      await page.reads("output", "in-order");
    });

    test("the npm package's element works in a file on disk, and follows the page's theme", async () => {
      const script = pathToFileURL(process.env["FENCELAB_ELEMENT"] ?? "");
      const text = readFileSync(join(import.meta.dirname, "../../../lessons/00-front/price.tl"), "utf8");
      const file = test.info().outputPath("post.html");
      writeFileSync(
        file,
        `<!doctype html><script src="${script}"></script><fencelab-timeline>${text}</fencelab-timeline>`,
      );
      await page.open(pathToFileURL(file).href);
      const shows = (expected: Record<string, string>): Promise<void> =>
        page.until(async () => expect(await page.run(elementState)).toMatchObject(expected));
      await shows({ outcome: "overwritten", paper: "rgb(253, 252, 249)" });
      const { thumb } = await page.run(elementState);
      await browser.moveTo(thumb);
      await browser.down();
      await page.slide(thumb, -350);
      await browser.up();
      await shows({ outcome: "in-order" });
      await page.run(() => document.body.style.setProperty("color", "white"));
      await shows({ paper: "rgb(21, 23, 28)" });
    });

    test("the npm package's quiz starts from a code block, and shows a wrong answer fail", async () => {
      const script = new URL("quiz.js", pathToFileURL(process.env["FENCELAB_ELEMENT"] ?? ""));
      const notes = readFileSync(join(import.meta.dirname, "../../../tests/cases/quizzes/renewed.right.md"), "utf8");
      const block = `<pre class="fencelab-quiz">${notes.split(/^~~~.*\n/m)[1]}</pre>`;
      const file = test.info().outputPath("notes.html");
      writeFileSync(
        file,
        `<!doctype html><script src="${script}"></script><script>fencelabQuiz.startCodeBlocks()</script>${block}`,
      );
      await page.open(pathToFileURL(file).href);
      for (const selector of ["input[value=a]", "[type=submit]:enabled"]) {
        await page.until(async () => expect(await page.run(centreInQuiz, selector), selector).not.toBeNull());
        await browser.moveTo((await page.run(centreInQuiz, selector)) ?? { x: 0, y: 0 });
        await browser.down();
        await browser.up();
      }
      await page.until(async () => expect(await page.run(centreInQuiz, "[data-outcome=overwritten]")).not.toBeNull());
      expect(await page.run(() => document.querySelector("fencelab-quiz")?.score)).toMatchObject({
        score: 0,
        answered: 1,
      });
    });
  });
}

// Runs in the page: what the shadow root of the npm package's element shows.
function elementState(): { outcome: string; paper: string; thumb: Point } {
  const root = document.querySelector("fencelab-timeline")?.shadowRoot;
  const { x, y, width, height } = root?.querySelector(".fl-thumb")?.getBoundingClientRect() ?? new DOMRect();
  return {
    outcome: root?.querySelector("[data-outcome]")?.getAttribute("data-outcome") ?? "",
    paper: getComputedStyle(root?.querySelector(".fl-card") ?? document.body).backgroundColor,
    thumb: { x: Math.round(x + width / 2), y: Math.round(y + height / 2) },
  };
}

// Runs in the page: whether CodeMirror is there, and has got its styles past the page's policy.
function hasCodeMirror(): boolean {
  const scroller = document.querySelector("fl-editor")?.shadowRoot?.querySelector(".cm-scroller");
  return scroller ? getComputedStyle(scroller).display === "flex" : false;
}

// Runs in the page.
function markedCompletion(): string {
  return (
    document.querySelector("fl-editor")?.shadowRoot?.querySelector("[aria-selected=true] .cm-completionLabel")
      ?.textContent ?? ""
  );
}

// Runs in the page: the pixels of a second on the first axis.
function widthOfSecond(): number {
  const [zero, next] = document.querySelectorAll(".fl-tick");
  return (
    (Number(next?.getAttribute("x")) - Number(zero?.getAttribute("x"))) / Number.parseFloat(next?.textContent ?? "")
  );
}

// Runs in the page: how many pixels the style sheet's gaps add to a text.
function gapsIn(text: string): number {
  const span = document.body.appendChild(document.createElement("span"));
  span.textContent = text;
  const spaced = span.getBoundingClientRect().width;
  span.style.setProperty("text-autospace", "no-autospace");
  return spaced - span.getBoundingClientRect().width;
}

// Runs in the page: where a part of the npm package's quiz is, if it's there.
function centreInQuiz(selector: string): Point | null {
  const box = document.querySelector("fencelab-quiz")?.shadowRoot?.querySelector(selector)?.getBoundingClientRect();
  return box ? { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) } : null;
}
