// What Lighthouse says of pages of each kind, on a phone and a slow network as it simulates them.
import { createServer, type AddressInfo } from "node:net";
import { chromium, expect, test } from "@playwright/test";
import lighthouse, { type Result } from "lighthouse";
import { Table } from "./figures";
import { OTHER_URL, inTurns } from "./sites";

const PAGES = ["zh", "en"].flatMap((lang) => ["", "02-timeline/", "04-checking/"].map((page) => `/${lang}/${page}`));

// The goals of the design; scores are of 100.
const LEAST: Record<string, number> = { performance: 98, accessibility: 100, "best-practices": 100, seo: 100 };
const LCP_MAX_MS = 1_000;
const BLOCKED_MAX_MS = 50;
// By then the first figure can be dragged: nothing is loading any more, and the page answers.
const LIVE_MAX_MS = 2_200;

// What else goes on at the machine makes a page slower, never faster: the best of so many counts.
const TRIES = 5;

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

// Each time in a browser of its own, which knows nothing of the site.
async function measure(url: string, executablePath: string, args: string[]): Promise<Result> {
  const port = await freePort();
  const browser = await chromium.launch({ executablePath, args: [...args, `--remote-debugging-port=${port}`] });
  try {
    const measured = await lighthouse(url, { port, output: "json", logLevel: "error", onlyCategories: Object.keys(LEAST) });
    if (!measured || measured.lhr.runtimeError) throw new Error(measured?.lhr.runtimeError?.message ?? "nothing was measured");
    return measured.lhr;
  } finally {
    await browser.close();
  }
}

const scoreOf = (result: Result, category: string): number => Math.round(100 * (result.categories[category]?.score ?? Number.NaN));
const timeOf = (result: Result, audit: string): number => result.audits[audit]?.numericValue ?? Number.NaN;
const lcpOf = (result: Result): number => timeOf(result, "largest-contentful-paint");
const blockedOf = (result: Result): number => timeOf(result, "total-blocking-time");
const liveOf = (result: Result): number => timeOf(result, "interactive");

function missed(result: Result): string[] {
  const scores = Object.entries(LEAST).filter(([category, least]) => !(scoreOf(result, category) >= least));
  const said = scores.map(([category, least]) => `${category} ${scoreOf(result, category)} of ${least}`);
  if (!(lcpOf(result) <= LCP_MAX_MS)) said.push(`LCP ${lcpOf(result).toFixed(0)} of ${LCP_MAX_MS} ms`);
  if (!(blockedOf(result) <= BLOCKED_MAX_MS)) said.push(`TBT ${blockedOf(result).toFixed(0)} of ${BLOCKED_MAX_MS} ms`);
  if (!(liveOf(result) <= LIVE_MAX_MS)) said.push(`live after ${liveOf(result).toFixed(0)} of ${LIVE_MAX_MS} ms`);
  return said;
}

function isBetter(one: Result, other: Result): boolean {
  const fewer = missed(other).length - missed(one).length;
  return fewer > 0 || (fewer === 0 && lcpOf(one) < lcpOf(other));
}

// What a category took points off for.
function reasons(result: Result): string[] {
  const weighed = Object.values(result.categories).flatMap((category) => category.auditRefs.filter((it) => it.weight > 0));
  const audits = weighed.map((it) => result.audits[it.id]).filter((it) => it !== undefined);
  return audits.filter((it) => it.score !== null && it.score < 0.98).map((it) => `  ${it.id} ${it.score}: ${it.title} ${it.displayValue ?? ""}`);
}

for (const path of PAGES) {
  test(`Lighthouse: ${path}`, async ({ baseURL }, { project }) => {
    const { executablePath = "", args = [] } = project.use.launchOptions ?? {};
    if (OTHER_URL !== undefined) test.setTimeout(2 * project.timeout);
    const open = (site: string | undefined) => measure(`${site}${path}`, executablePath, args);
    const results = await inTurns(baseURL, TRIES, open);
    const { own } = results;
    while (own.length < TRIES && own.every((result) => missed(result).length > 0)) own.push(await open(baseURL));
    const best = own.reduce((best, result) => (isBetter(result, best) ? result : best));
    const scores = Object.keys(LEAST).map((category) => `${category} ${scoreOf(best, category)}`);
    const tbt = blockedOf(best);
    const lines = [`${path.padEnd(20)} ${scores.join("  ")}  LCP ${lcpOf(best).toFixed(0)} ms  live ${liveOf(best).toFixed(0)} ms  TBT ${tbt.toFixed(0)} ms`, ...reasons(best)];
    console.log(lines.join("\n"));
    if (OTHER_URL !== undefined) {
      const table = new Table(`${path}, ${TRIES} times on each site`);
      table.compare("total blocking time", results, blockedOf);
      table.compare("largest contentful paint", results, lcpOf);
      table.compare("time to interactive", results, liveOf);
      table.print();
      for (const site of ["own", "other"] as const) {
        console.log(`  performance, ${site} site: ${results[site].map((result) => scoreOf(result, "performance")).join(" ")}`);
      }
    }
    expect(missed(best)).toEqual([]);
  });
}
