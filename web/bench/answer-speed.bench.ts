// How long "Try to break it" takes to answer for every figure and every case of the lab, on a slow device.
import { test, type Page } from "@playwright/test";
import type { ExploreOptions } from "fencelab/index.js";
import { readdirSync, readFileSync } from "node:fs";
import { filled } from "../loader/case-text";
import { Table } from "./figures";
import { openPackage } from "./package";

const PAGES = new URL("../../target/site/en/", import.meta.url);
const SLOWDOWN = 4;
const GOAL_MS = 200;
const SLOWEST_LISTED = 5;

interface Subject {
  name: string;
  text: string;
  options: ExploreOptions;
}

// Each text once, with the solutions that switches show. Pages for frames also have the timelines of questions.
function figures(): Subject[] {
  const names = new Map<string, string>();
  for (const path of readdirSync(PAGES, { recursive: true, encoding: "utf8" }).filter((it) => it.endsWith(".html"))) {
    const html = readFileSync(new URL(path, PAGES), "utf8");
    for (const [, json = ""] of html.matchAll(/<script type="application\/json">(.*?)<\/script>/g)) {
      const { lesson, name, text, fix } = JSON.parse(json) as { lesson: string; name?: string; text?: string; fix?: { text: string } };
      if (fix) names.set(fix.text, `${lesson}/${name}, fixed`);
      if (text) names.set(text, `${lesson}/${name}`);
    }
  }
  return [...names].map(([text, name]) => ({ name, text, options: {} }));
}

async function cases(page: Page): Promise<Subject[]> {
  await page.goto("/en/lab/");
  const designs = await page.locator(".cases fieldset").evaluateAll((groups) =>
    groups.flatMap((group) => {
      const numbers = Object.fromEntries([...group.querySelectorAll("input")].map((it) => [it.name, it.value]));
      return [...group.querySelectorAll("button")].map(({ textContent, dataset: { template = "", options = "" } }) => {
        return { name: `${group.dataset["case"]}: ${textContent}`, template, options, numbers };
      });
    }),
  );
  return designs.map(({ name, template, options, numbers }) => {
    return { name, text: filled(template, numbers), options: JSON.parse(options) as ExploreOptions };
  });
}

// Throttling doesn't reach workers, so the page makes the worker's call itself, with the same module.
function timeToAnswer(page: Page, subject: Subject): Promise<number> {
  return page.evaluate(async ({ text, options }) => {
    const { explore, init } = (await import("/package/slim.js" as string)) as typeof import("fencelab/slim.js");
    await init(await fetch("/package/fencelab_bg.wasm"));
    const from = performance.now();
    const { answer } = explore(text, { ...options, fix: true, statesMax: 500_000 });
    return answer === "stopped" ? Number.POSITIVE_INFINITY : performance.now() - from;
  }, subject);
}

for (const [kind, find] of Object.entries({ figures, cases })) {
  test(`g: the explorer answers for all ${kind}`, async ({ page }) => {
    const subjects = await find(page);
    const [first] = subjects;
    if (!first) throw new Error(`no ${kind} were found`);
    await openPackage(page);
    const browser = await page.context().newCDPSession(page);
    await browser.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
    const table = new Table(`(g) ${subjects.length} ${kind}, slowed down ${SLOWDOWN} times`);
    table.figure("the first call, which also compiles", await timeToAnswer(page, first));
    const times: { name: string; ms: number }[] = [];
    for (const subject of subjects) times.push({ name: subject.name, ms: await timeToAnswer(page, subject) });
    times.sort((one, other) => other.ms - one.ms);
    const late = times.filter(({ ms }) => ms > GOAL_MS).length;
    table.spread("the answer, with a fix", times.map(({ ms }) => ms));
    table.figure(`over the goal of ${GOAL_MS} ms`, late, kind);
    for (const { name, ms } of times.slice(0, Math.max(late, SLOWEST_LISTED))) table.figure(name, ms);
    table.print();
  });
}
