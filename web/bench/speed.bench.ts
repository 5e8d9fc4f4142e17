// A drag in a short and in a long timeline, a key in a short and in a long text, a run of 100,000 events, a link
// that holds 10,000, and every order of a text.
import { expect, test, type Browser, type Locator, type Page } from "@playwright/test";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { encode } from "../loader/link/codec";
import { Table } from "./figures";
import { openPackage } from "./package";
import { install, record, settle, totals, type Act, type Recorded, type Totals } from "./recorder";
import { OTHER_URL, inTurns, type Both } from "./sites";
import { SHORT, gateway, lines, orders, turns } from "./texts";

test.beforeAll(() => {
  const [load] = loadavg();
  console.log(`${cpus().length} × ${cpus()[0]?.model}, ${load?.toFixed(1)} at work on it before`);
});

// How many milliseconds each call took, and how many events there were.
interface Run {
  events: number;
  read: number[];
  judge: number[];
  tell: number[];
}

function runInPage(page: Page, text: string, calls: number): Promise<Run> {
  return page.evaluate(
    async ({ text, calls }) => {
      const { handles, parse, run } = (await import("/package/index.js" as string)) as typeof import("fencelab/index.js");
      const timed = (work: () => void): number[] =>
        Array.from({ length: calls }, () => {
          const from = performance.now();
          work();
          return performance.now() - from;
        });
      const { events } = run(text);
      return {
        events: events.length,
        read: timed(() => parse(text)),
        // It runs and judges the text, and has few numbers to tell of.
        judge: timed(() => handles(text)),
        tell: timed(() => run(text).events),
      };
    },
    { text, calls },
  );
}

async function events(page: Page, text: string): Promise<number> {
  await openPackage(page);
  return (await runInPage(page, text, 1)).events;
}

// The lab, with this text in it.
async function open(page: Page, text: string): Promise<Locator> {
  await page.goto("/en/lab/");
  const lab = page.locator("fencelab-timeline[name=lab]");
  // An earlier release has only the text area.
  await lab.locator(".cm-content, .fl-sheet").waitFor();
  await lab.locator("textarea").evaluate((field: HTMLTextAreaElement, text) => {
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }, text);
  await expect(lab.locator(".fl-problems li")).toHaveCount(0);
  await expect(lab.locator(".fl-svg.fl-old")).toHaveCount(0);
  await install(page);
  await settle(page);
  return lab;
}

// How often each of two sites is measured.
const ROUNDS = 3;

// Each time in a page that knows nothing of the site, and has compiled none of its code.
function onEachSite<T>(browser: Browser, ownUrl: string | undefined, measure: (page: Page) => Promise<T>, rounds = ROUNDS): Promise<Both<T>> {
  if (OTHER_URL !== undefined) test.setTimeout(test.info().timeout * ROUNDS);
  return inTurns(ownUrl, rounds, async (baseURL) => {
    const page = await browser.newPage({ baseURL });
    try {
      return await measure(page);
    } finally {
      await page.close();
    }
  });
}

const MOVES = 150;

async function drag(page: Page, text: string): Promise<Recorded & Totals> {
  const lab = await open(page, text);
  const grip = lab.locator("[data-handle=pause-end] circle").first();
  await grip.scrollIntoViewIfNeeded();
  const box = await grip.boundingBox();
  if (!box) throw new Error("there is nothing to be dragged");
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  const grown = await totals(page);
  const { acts: all, gaps } = await record(page, async () => {
    // To and fro, so that it goes through many outcomes and never stands still.
    for (let move = 1; move <= MOVES; move += 1) await page.mouse.move(x + 100 * Math.sin(move / 10) + (move % 2), y);
  });
  const spent = await grown();
  await page.mouse.up();
  const acts = all.filter((act) => act.type === "pointermove");
  const seen = new Set(acts.map((act) => act.shown));
  expect(acts.length, "moves that were seen").toBeGreaterThan(MOVES / 2);
  expect(seen.size, "numbers that were shown").toBeGreaterThan(20);
  return { acts, gaps, ...spent };
}

for (const [name, text, expected] of [
  ["a", SHORT, 25],
  ["b", turns(87), 2_003],
] as const) {
  test(`${name}: the end of a pause is dragged among ${expected} events`, async ({ page, browser, baseURL }) => {
    expect(await events(page, text)).toBe(expected);
    const drags = await onEachSite(browser, baseURL, (page) => drag(page, text));
    const moves = drags.own.flatMap((it) => it.acts).length;
    const table = new Table(`(${name}) dragging the end of a pause, ${expected} events, ${moves} moves`);
    table.compare("script of a move", drags, (it) => it.acts.map((act) => act.script));
    table.compare("move to new pixels, page's own thread", drags, (it) => it.acts.map((act) => act.frame));
    table.compare("from frame to frame", drags, (it) => it.gaps);
    table.compare("processor for script, mean of a move", drags, (it) => it.script / it.acts.length);
    table.compare("processor for style and layout, mean", drags, (it) => it.styleAndLayout / it.acts.length);
    table.print();
  });
}

const KEYS = 40;

interface Typed extends Totals {
  keys: Record<"letter" | "picture", number>[];
}

const FRAME_MS = 1_000 / 60;

// What happens after each key.
async function pressKeys(page: Page, slower: number): Promise<Act[][]> {
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: slower });
  const afterKeys: Act[][] = [];
  for (let key = 0; key < KEYS; key += 1) {
    const { acts } = await record(page, async () => {
      // A reader's keys come at any moment of a frame. Without this wait, each would come just after one has begun.
      await sleep((key / KEYS) * FRAME_MS);
      await page.keyboard.press("x");
      await settle(page);
    });
    afterKeys.push(acts);
  }
  return afterKeys;
}

async function press(page: Page, count: number, slower: number): Promise<Typed> {
  const text = lines(count);
  expect(text.trimEnd().split("\n")).toHaveLength(count);
  const lab = await open(page, text);
  const field = lab.locator("textarea");
  // Into the value of a write in the middle.
  const place = text.indexOf('"', text.indexOf(`"v${Math.floor(count / 2)}`)) + 1;
  await field.evaluate((it: HTMLTextAreaElement, place) => {
    it.focus();
    it.setSelectionRange(place, place);
    it.parentElement?.dispatchEvent(new Event("fencelab-editor-select"));
  }, place);
  const grown = await totals(page);
  const keys: Typed["keys"] = [];
  for (const acts of await pressKeys(page, slower)) {
    const [down, drawn] = ["keydown", "fencelab-change"].map((type) => acts.find((act) => act.type === type));
    if (down && drawn) keys.push({ letter: down.frame, picture: drawn.start + drawn.frame - down.start });
  }
  const spent = await grown();
  await expect(field).toHaveValue(new RegExp(`"x{${KEYS}}v`));
  expect(keys.length, "keys that were seen").toBe(KEYS);
  return { keys, ...spent };
}

// The least that a letter can take: the same text in a plain text area, on a page that has nothing else.
async function pressInEmptyPage(page: Page, count: number, slower: number): Promise<number[]> {
  await page.setContent("<textarea rows=30 spellcheck=false></textarea>");
  await page.locator("textarea").fill(lines(count));
  await install(page);
  const acts = (await pressKeys(page, slower)).flat();
  return acts.filter((act) => act.type === "keydown").map((act) => act.frame);
}

// On a fast machine, most of a key's time in a short text is the wait for the next frame.
for (const [count, slower] of [
  [25, 1],
  [25, 2],
  [25, 4],
  [2_000, 1],
] as const) {
  test(`c: a key is pressed in ${count} lines, slowed down ${slower} times`, async ({ page, browser, baseURL }) => {
    const typed = await onEachSite(browser, baseURL, (page) => press(page, count, slower));
    const table = new Table(`(c) a key in ${count} lines, slowed down ${slower} times, ${KEYS * typed.own.length} keys`);
    table.compare("key to its letter's pixels", typed, (it) => it.keys.map((key) => key.letter));
    table.spread("  a plain text area in an empty page", await pressInEmptyPage(page, count, slower));
    table.compare("key to the new picture's pixels", typed, (it) => it.keys.map((key) => key.picture));
    table.compare("processor for script, mean of a key", typed, (it) => it.script / KEYS);
    table.compare("processor for style and layout, mean", typed, (it) => it.styleAndLayout / KEYS);
    table.print();
  });
}

// The same run by the native command, in milliseconds: what each further file of many takes, without
// the start of the program.
function natively(text: string, file: string): number {
  const program = process.env["FENCELAB_CLI"] ?? "target/release/fencelab";
  writeFileSync(file, text);
  const took = (files: number): number => {
    const from = performance.now();
    execFileSync(program, ["check", ...Array.from({ length: files }, () => file)], { stdio: "ignore" });
    return performance.now() - from;
  };
  const tries = Array.from({ length: 5 }, () => ({ one: took(1), six: took(6) }));
  return (Math.min(...tries.map((it) => it.six)) - Math.min(...tries.map((it) => it.one))) / 5;
}

test("d: 100,000 events are run and judged", async ({ page }, info) => {
  const text = gateway(499);
  await openPackage(page);
  const { events, read, judge, tell } = await runInPage(page, text, 7);
  expect(events).toBeGreaterThan(90_000);
  const native = natively(text, info.outputPath("long.tl"));
  const table = new Table(`(d) ${events} events in the browser, by the npm package`);
  table.spread("reading the text", read);
  table.spread("reading, run and verdicts", judge);
  table.spread("the same, told as objects with sentences", tell);
  // The shortest of each: what is at work beside them does not slow both alike.
  const shortest = Math.min(...judge);
  table.figure("reading, run and verdicts at best, browser", shortest);
  table.figure("reading, run and verdicts at best, native", native);
  table.figure("browser to native", shortest / native, "times");
  table.print();
});

// A phone that computes this many times slower than this machine.
const PHONE = 4;

for (const [name, text, slower] of [
  ["as benches/stateright does", orders(), 1],
  ["for a figure of a lesson, on a phone", readFileSync(new URL("../../lessons/06-limits/derived.tl", import.meta.url), "utf8"), PHONE],
] as const) {
  test(`f: every order is tried ${name}`, async ({ page }) => {
    await openPackage(page);
    const session = await page.context().newCDPSession(page);
    await session.send("Emulation.setCPUThrottlingRate", { rate: slower });
    const { states, took } = await page.evaluate(async (text) => {
      const { explore } = (await import("/package/index.js" as string)) as typeof import("fencelab/index.js");
      const took = Array.from({ length: 7 }, () => {
        const from = performance.now();
        explore(text, { statesMax: 20_000_000 });
        return performance.now() - from;
      });
      return { states: explore(text).states, took };
    }, text);
    const table = new Table(`(f) every order, ${name}: ${states} states`);
    table.spread("an answer", took);
    table.figure("a state at best", (Math.min(...took) / states) * 1_000, "µs");
    table.print();
  });
}

// From the address to the pixels, in milliseconds.
async function opened(page: Page, hash: string): Promise<number> {
  await page.goto("about:blank");
  const from = performance.now();
  await page.goto(`/en/lab/${hash}`, { waitUntil: "commit" });
  // The picture says that not all of it is drawn; where there is no link, the text is the last to come.
  await page.locator(`fencelab-timeline[name=lab] ${hash ? ".fl-part" : "textarea"}`).waitFor({ state: "attached" });
  await page.evaluate(() => new Promise((go) => requestAnimationFrame(() => setTimeout(go))));
  return performance.now() - from;
}

// A visit gives only one figure, so it needs more rounds than a drag or a series of keys.
const VISITS = 15;

test("g: the lab opens on a first visit", async ({ browser, baseURL }) => {
  const visits = await onEachSite(browser, baseURL, async (page) => {
    const awake = await opened(page, "");
    const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN);
    return { awake, painted };
  }, VISITS);
  const table = new Table("(g) a first visit to the lab");
  table.compare("the first picture", visits, (it) => it.painted);
  table.compare("it can be changed", visits, (it) => it.awake);
  table.print();
});

test("h: a lesson's first figure starts on a first visit", async ({ browser, baseURL }) => {
  const visits = await onEachSite(browser, baseURL, async (page) => {
    await page.goto("/zh/02-timeline/", { waitUntil: "commit" });
    const awake = await page.waitForFunction(() => document.querySelector("fencelab-timeline[data-awake]") && performance.now());
    return Number(await awake.jsonValue());
  }, VISITS);
  const table = new Table("(h) a first visit to lesson 2");
  table.compare("its first figure can be changed", visits, (awake) => awake);
  table.print();
});

test("e: a link with 10,000 events at one moment opens", async ({ page }) => {
  const text = `lock L\n${"0s L restore\n0s A acquire\n".repeat(5_000)}`;
  const hash = encode({ name: "lab", state: { text } });
  if (hash === undefined) throw new Error("the text does not fit into a link");
  await opened(page, "");
  const [without, linked]: [number[], number[]] = [[], []];
  for (let round = 0; round < 7; round += 1) {
    without.push(await opened(page, ""));
    linked.push(await opened(page, hash));
  }
  const table = new Table(`(e) a link of ${hash.length} characters, 10,002 events`);
  table.spread("the lab opens and is drawn", without);
  table.spread("the same at the link", linked);
  table.print();
});
