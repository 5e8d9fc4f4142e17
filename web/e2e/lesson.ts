// Finds the parts of the lab by role and name.
import { readFileSync } from "node:fs";
import { expect, type Locator, type Page } from "@playwright/test";

export const LANGS = ["zh", "en"] as const;
export type Lang = (typeof LANGS)[number];

export const WORDS = {
  zh: {
    inOrder: "只有锁持有者写入了数据，已确认的写入都没有丢。",
    refused: "已拦下：S拒绝了A的写入（令牌过时）。",
    overwritten: "A覆盖了B在S中已确认的写入。",
    inFigure: { refused: "已拦下：数据库拒绝了A的写入（令牌过时）。", overwritten: "A覆盖了B在数据库中已确认的写入。" },
    inLesson: { refused: "A的41小于42，被拒绝了。B的价格95保住了。", overwritten: "B把价格改成了95，A迟到的写入又把它改成了90。" },
    pause: "A的暂停时长",
    inLab: "在演练场中打开",
    text: "时间线的文本",
    undo: "撤销",
    redo: "重做",
    reset: "重置",
    noCheck: "不检查",
    check: "检查",
    explore: "试遍所有顺序",
  },
  en: {
    inOrder: "Only the current lock holder wrote, and no acknowledged write was lost.",
    refused: "Blocked: S rejected A's write (stale token).",
    overwritten: "A overwrote B's acknowledged write in S.",
    inFigure: { refused: "Blocked: the database rejected A's write (stale token).", overwritten: "A overwrote B's acknowledged write in the database." },
    inLesson: { refused: "A's 41 is lower than 42, so it's rejected. B's price of 95 stays.", overwritten: "B set the price to 95. Then A's late write replaced it with 90." },
    pause: "Length of A's pause",
    inLab: "Open in the lab",
    text: "The timeline as text",
    undo: "Undo",
    redo: "Redo",
    reset: "Reset",
    noCheck: "no check",
    check: "Check",
    explore: "Try every order",
  },
} as const;

// Opens a page, and returns a question once its quiz is mounted.
export async function question(page: Page, path: string, item: string): Promise<Locator> {
  await page.goto(path);
  const question = page.locator(`[data-item=${item}]`);
  const quiz = page.locator("fencelab-quiz", { has: question });
  await quiz.scrollIntoViewIfNeeded();
  await expect(quiz).toHaveAttribute("data-awake");
  await turnTo(question);
  return question;
}

// A quiz shows one question at a time. Presses this one's part of the bar, unless it's on the screen.
export async function turnTo(question: Locator): Promise<void> {
  if (!(await question.getAttribute("class"))?.includes("fl-other-question")) return;
  const id = await question.getAttribute("data-item");
  await question.locator("xpath=../../..").scrollIntoViewIfNeeded();
  await question.locator("..").locator(`.fl-progress [value="${id}"]`).click();
}

// Scrolls to each of these islands in turn, until it's mounted.
export const wake = (page: Page, islands: string): Promise<void> =>
  page.evaluate(async (islands) => {
    // By place, because a quiz that wakes up replaces the islands in it.
    const count = document.querySelectorAll(islands).length;
    for (let place = 0; place < count; place += 1) {
      const end = Date.now() + 20_000;
      for (;;) {
        const island = document.querySelectorAll(islands)[place] as Element & { scrollIntoViewIfNeeded(): void };
        island.scrollIntoViewIfNeeded();
        if (island.hasAttribute("data-awake") && island.checkVisibility()) break;
        if (Date.now() > end) throw new Error(`${island.localName} ${place} of ${location.pathname} doesn't wake up`);
        await new Promise((resolve) => setTimeout(resolve, 30));
      }
    }
    // A diagram learns its exact width when it's first laid out, and is drawn again.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }, islands);

// Opens a lesson's covered sections.
export const uncover = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (const section of document.querySelectorAll<HTMLDetailsElement>(".covered")) section.open = true;
  });

// In a lesson, a figure keeps the controls that few need under "More".
export async function unfoldControls(island: Locator): Promise<void> {
  await island.scrollIntoViewIfNeeded();
  await expect(island).toHaveAttribute("data-awake");
  for (const more of await island.locator(".fl-more:not([open]) > summary").all()) await more.click();
}

// Makes the page one of a site without a lab, where "Open in the lab" takes the figure's place.
export const withoutLabPage = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const { dataset } = document.body;
    dataset["linkPage"] = dataset["linkPage"]?.replace(/lab\/$/, "embed/");
  });

// Changes the window's size, and waits until the diagrams are drawn for it.
export async function resize(page: Page, width: number, height: number): Promise<void> {
  await page.setViewportSize({ width, height });
  await page.evaluate(async (width) => {
    const nextFrame = (): Promise<void> => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    while (innerWidth !== width) await nextFrame();
    await nextFrame();
  }, width);
}

const SEED = readFileSync(new URL("../../lessons/02-timeline/seed.tl", import.meta.url), "utf8");

// Runs in the page. Gives the reader a draft, unless they have one or had one in this tab.
function storeDraft(text: string): void {
  if (!location.pathname.endsWith("/lab/") || sessionStorage.getItem("has-draft")) return;
  sessionStorage.setItem("has-draft", "yes");
  if (localStorage.getItem("fencelab:1:lab:lab") === null) localStorage.setItem("fencelab:1:lab:lab", text);
}

// A mounted lab.
export class Timeline {
  readonly root: Locator;
  constructor(
    readonly page: Page,
    readonly lang: Lang,
    name = "lab",
  ) {
    this.root = page.locator(`fencelab-timeline[name=${name}]`);
  }

  // Opens the lab on its own page, with the timeline of the second lesson as the reader's draft.
  static async open(page: Page, lang: Lang): Promise<Timeline> {
    await page.addInitScript(storeDraft, SEED);
    await page.goto(`/${lang}/lab/`);
    const lab = new Timeline(page, lang);
    await expect(lab.editor).toBeAttached();
    return lab;
  }

  // The same timeline in the lesson.
  static async inLesson(page: Page, lang: Lang): Promise<Timeline> {
    await page.goto(`/${lang}/02-timeline/`);
    const timeline = new Timeline(page, lang, "seed");
    await timeline.openLab();
    return timeline;
  }

  // Opens "More tools", or the menu "Share".
  async show(part: "more" | "share"): Promise<void> {
    if (part === "more") await this.showPanel("change");
    const folded = this.root.locator(part === "more" ? ".fl-lab-more" : ".fl-lab-menu");
    if ((await folded.getAttribute("open")) === null) await folded.locator("> summary").click();
  }

  // A narrow lab shows one panel at a time, and a wide one all.
  async showPanel(panel: "machines" | "change" | "text"): Promise<void> {
    await expect(this.editor).toBeAttached();
    const button = this.root.locator(`.fl-panels [value=${panel}]`);
    if (await button.isVisible()) await button.click();
  }

  async copyLink(): Promise<void> {
    await this.show("share");
    await this.root.locator("[data-export=link]").click();
  }

  // In the place of a lesson's figure.
  async openLab(): Promise<void> {
    await withoutLabPage(this.page);
    await this.root.scrollIntoViewIfNeeded();
    await unfoldControls(this.root);
    await this.button(this.words.inLab).click();
    await expect(this.editor).toBeVisible();
  }

  get words() {
    return WORDS[this.lang];
  }
  get headline(): Locator {
    return this.root.locator("[data-outcome]");
  }
  // The unseen field that has the editor's text.
  get text(): Locator {
    return this.root.locator(`textarea[aria-label="${this.words.text}"]`);
  }
  get editor(): Locator {
    return this.root.locator(`.cm-content[aria-label="${this.words.text}"]`);
  }
  get playhead(): Locator {
    return this.root.locator(".fl-playhead");
  }
  get pause(): Locator {
    return this.root.getByRole("button", { name: this.words.pause });
  }
  // The number field of the selected stop.
  get field(): Locator {
    return this.root.getByRole("spinbutton", { name: this.words.pause });
  }
  button(name: string): Locator {
    return this.root.getByRole("button", { name, exact: true });
  }

  // The centre of the drag handle at the end of A's pause, and the width of a second there, in pixels.
  async grip(): Promise<{ x: number; y: number; second: number }> {
    await this.pause.scrollIntoViewIfNeeded();
    const box = await this.pause.locator("circle").boundingBox();
    const ticks = this.root.locator(".fl-tick");
    const [from, to] = [await ticks.first().boundingBox(), await ticks.nth(1).boundingBox()];
    const step = Number.parseFloat((await ticks.nth(1).textContent()) ?? "");
    if (!box || !from || !to) throw new Error("the picture is not drawn");
    const second = (to.x + to.width / 2 - from.x - from.width / 2) / step;
    return { x: box.x + box.width / 2, y: box.y + box.height / 2, second };
  }
}

// Opens the list under "Open", on either page of the lab.
export async function openList(page: Pick<Page, "locator">): Promise<Locator> {
  await page.locator("[name=open]").click();
  await expect(page.locator("dialog #new")).toBeAttached();
  return page.locator("dialog");
}

// Opens the entry of that list that has this anchor.
export async function openEntry(page: Pick<Page, "locator">, anchor: string): Promise<void> {
  const list = await openList(page);
  const link = `a[href$="#${anchor}"]`;
  for (const folded of await list.locator(`details:not([open]):has(${link}) > summary`).all()) await folded.click();
  await list.locator(link).click();
}

// The button of the rule that a figure with two doesn't have now.
export const otherRule = (figure: Pick<Locator, "locator">): Locator => figure.locator(".fl-switch input:not(:checked)");

// Scrolls until an element stays this far below the top of the window. Islands near it wake up meanwhile, and move it.
export async function scrollToTop(element: Locator, below: number): Promise<void> {
  const sleepingOrMoved = (): Promise<string[]> =>
    element.evaluate(async (it, below) => {
      scrollBy(0, it.getBoundingClientRect().top - below);
      const { top } = it.getBoundingClientRect();
      for (const _ of ["laid out", "drawn"]) await new Promise(requestAnimationFrame);
      const sleeping = [...document.querySelectorAll(":is(fencelab-timeline, fencelab-quiz, fencelab-level):not([data-awake])")].filter((island) => {
        // A little less than `LEVEL_NEAR` and `NEAR` in island.ts.
        const near = island.localName === "fencelab-level" ? 40 : 390;
        const box = island.getBoundingClientRect();
        return island.checkVisibility() && box.bottom > -near && box.top < innerHeight + near;
      });
      const names = sleeping.map((island) => `${island.localName} sleeps`);
      return it.getBoundingClientRect().top === top ? names : [...names, "it has moved"];
    }, below);
  await expect.poll(sleepingOrMoved, { intervals: [20, 50, 100] }).toEqual([]);
}
