// The `fencelab` command in a folder outside the checkout: it serves the course, and an author's lessons.
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, type Page } from "@playwright/test";
import { test } from "./fixtures";
import { otherRule, LANGS, type Lang, WORDS } from "./lesson";

const command = process.env["FENCELAB_CLI"] ?? "fencelab";
let folder: string;
let server: ChildProcess | undefined;

test.describe.configure({ timeout: 300_000 });
test.beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "fencelab-command-"));
  mkdirSync(join(folder, "tmp"));
});
test.afterEach(() => {
  server?.kill("SIGKILL");
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});

// Without a PATH, it can't lean on cargo or Node.
const place = (): { cwd: string; env: Record<string, string> } => ({
  cwd: folder,
  env: { TMPDIR: join(folder, "tmp") },
});

// Starts a server, and returns the address that it prints.
async function start(...words: string[]): Promise<string> {
  const child = spawn(command, [...words, "--port", "0"], { ...place(), stdio: ["ignore", "pipe", "inherit"] });
  server = child;
  for await (const line of createInterface(child.stdout)) {
    const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line);
    if (address) return address[0];
  }
  throw new Error(`fencelab ${words[0]} ended without an address`);
}

async function stop(): Promise<void> {
  if (!server) throw new Error("nothing was started");
  server.kill("SIGINT");
  await once(server, "exit");
  expect(readdirSync(join(folder, "tmp")), "what it leaves behind").toEqual([]);
}

async function shortenPause(page: Page, lang: Lang, name: string): Promise<void> {
  const figure = page.locator(`fencelab-timeline[name=${name}]`);
  await figure.scrollIntoViewIfNeeded();
  await expect(figure).toHaveAttribute("data-awake");
  const outcome = figure.locator("[data-outcome]");
  await expect(outcome).not.toHaveText(WORDS[lang].inOrder);
  await figure.getByRole("slider").first().focus();
  await page.keyboard.press("Home");
  await expect(outcome).toHaveText(WORDS[lang].inOrder);
}

test("`learn` serves every file of the course, and a lesson works", async ({ page, request }) => {
  const address = await start("learn");
  const worker = await (await request.get("/sw.js")).text();
  const { files } = JSON.parse(worker.slice(worker.indexOf("{"), worker.indexOf(";\n"))) as {
    files: Record<string, string>;
  };
  // Assets are named after their content, which depends on where they were compiled.
  const paths = Object.keys(files).filter((path) => !path.startsWith("assets/"));
  expect(paths.length).toBeGreaterThan(200);
  for (const path of [...paths, "zh/embed/02-timeline/seed/", "en/manual/lab/", "en/manual/package/"]) {
    expect((await request.head(`${address}/${path}`)).status(), path).toBe(200);
  }
  for (const lang of LANGS) {
    await page.goto(`${address}/${lang}/02-timeline/`);
    const seed = page.locator("fencelab-timeline[name=seed]");
    await seed.scrollIntoViewIfNeeded();
    await expect(seed).toHaveAttribute("data-awake");
    await otherRule(seed).click();
    await expect(seed.locator("[data-outcome]")).toHaveText(WORDS[lang].inLesson.overwritten);
  }
  await stop();
});

test("`learn` can be stopped while it starts, without an error", async () => {
  const child = spawn(command, ["learn", "--port", "0"], place());
  server = child;
  const errors = text(child.stderr);
  await once(child.stdout, "data");
  child.kill("SIGINT");
  expect((await once(child, "exit"))[0]).toBe(130);
  expect(await errors).toBe("");
});

test("`learn` warns that another port has other progress", async () => {
  const taken = createServer().listen(0, "127.0.0.1");
  await once(taken, "listening");
  const { port } = taken.address() as AddressInfo;
  const child = spawn(command, ["learn", "--port", `${port}`], place());
  server = child;
  const [said] = await once(child.stdout, "data");
  taken.close();
  expect(`${said}`).toMatch(new RegExp(`^Port ${port} is taken.* that of ${port} won't show`));
});

test("`new` makes a lesson that `serve` shows as it changes, and that `build` writes", async ({ page }) => {
  execFileSync(command, ["new", "mine", "--lang", "en"], place());
  await page.goto(`${await start("serve", "mine")}/en/01-first/`);
  // A figure with captions starts with an empty picture.
  const figure = page.locator("fencelab-timeline[name=late]");
  await expect(figure).toHaveAttribute("data-awake");
  await figure.locator(".fl-show-all").click();
  await shortenPause(page, "en", "late");
  const prose = join(folder, "mine/01-first/en.md");
  writeFileSync(prose, `${readFileSync(prose, "utf8")}\nA sentence of my own.\n`);
  await expect(page.getByText("A sentence of my own.")).toBeVisible({ timeout: 120_000 });
  await stop();

  execFileSync(command, ["build", "mine", "--output", "public"], place());
  const built = readFileSync(join(folder, "public/en/01-first/index.html"), "utf8");
  expect(built).toContain("A sentence of my own.");
  const assets = built.match(/assets\/[\w.-]+/g) ?? [];
  expect(assets.length).toBeGreaterThan(1);
  expect(assets.filter((name) => !existsSync(join(folder, "public", name)))).toEqual([]);
});

test("Ctrl+C during `build` leaves nothing beside the lessons", async () => {
  execFileSync(command, ["new", "lessons", "--from", "02-timeline"], place());
  const build = spawn(command, ["build", "lessons", "--output", "site"], { ...place(), stdio: "ignore" });
  server = build;
  const exit = once(build, "exit");
  const isBuilding = (): boolean => existsSync(join(folder, ".fencelab-site/site"));
  await expect.poll(isBuilding, { intervals: [5], timeout: 60_000 }).toBe(true);

  build.kill("SIGINT");
  await exit;
  expect(readdirSync(folder).filter((name) => name.startsWith("."))).toEqual([]);
});
