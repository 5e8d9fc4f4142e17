// What users need to test their own pages: a status, eager loading, a seed, whole screenshots, and the manual's example.
import { readFileSync } from "node:fs";
import { expect, type Locator } from "@playwright/test";
import { encode } from "../loader/link/codec";
import { test } from "./course";
import { runUsersTest } from "./users-test";

const STATUS = "data-fencelab-status";
const FAR_DOWN = '<div style="height: 9000px"></div>';

// Each element lists its events in `data-heard`.
const host = (site: string | undefined, ...elements: string[]): string => `
  <script>
    for (const type of ["fencelab-ready", "fencelab-failed"])
      addEventListener(type, ({ target, detail }) => target.dataset.heard += (detail?.reason ?? "ready") + ";");
  </script>
  <script src="${site}/embed.js"></script>
  ${elements.map((attributes) => `<fencelab-figure lesson="02-timeline" data-heard ${attributes}></fencelab-figure>`).join("")}`;

// Returns the status right after the change.
const change = (element: Locator, name: string, value: string): Promise<string | undefined> =>
  element.evaluate(
    (figure, { name, value }) => {
      figure.setAttribute(name, value);
      return figure.dataset["fencelabStatus"];
    },
    { name, value },
  );

test("an eager element gets ready far below, and again after each change", async ({ page, course, baseURL }) => {
  const frame = await course.open(FAR_DOWN + host(baseURL, 'name="seed" lang="zh"'));
  const figure = page.locator("fencelab-figure");
  await expect(figure).toHaveAttribute(STATUS, "loading");
  await change(figure, "loading", "eager");
  await expect(figure).toHaveAttribute(STATUS, "ready");
  expect(await frame.getByRole("slider").count()).toBe(1);

  expect(await change(figure, "name", "sede")).toBe("loading");
  await expect(figure).toHaveAttribute(STATUS, "failed");
  await expect(figure.getByRole("alert")).toHaveText(/请检查.*sede/);

  await change(figure, "name", "");
  await expect(figure).toHaveAttribute("data-heard", "ready;not-found;ready;");
  expect(await frame.locator(":is(fencelab-quiz, fencelab-level):not([data-awake])").count()).toBe(0);
  await expect(figure.getByRole("alert")).toHaveCount(0);
});

test("a failure has its reason, and a slow or an older page is no failure", async ({ page, course, baseURL }) => {
  const older = '<script>parent.postMessage({ subject: "lti.frameResize", height: 99 }, "*")</script>';
  await page.route(/\/older\//, (route) => route.fulfill({ contentType: "text/html", body: older }));
  await page.route(/\/sede\//, (route) => route.fulfill({ contentType: "text/html", body: "My app" }));
  await page.route(/lab_bg.*wasm/, (route) => route.abort());
  const figures = page.locator("fencelab-figure");
  // This page's script arrives only after the element has given up on the wrong name.
  await page.route(/assets\/main-/, async (route) => {
    if (route.request().frame().url().includes("/seed/")) await figures.getByText(/sede/).waitFor();
    await route.continue();
  });
  const expected = {
    'name="seed"': "ready;",
    'name="older"': "",
    'name="asked-first"': "cannot-load;",
    'link="#v1.lab.d.AAAA"': "not-found;",
    [`link="${encode({ name: "lab", state: { text: "lock L\nA aquire" } })}"`]: "mistakes;",
    'name="sede"': "not-found;",
  };
  const elements = Object.keys(expected).map((attribute) => `${attribute} loading="eager"`);
  await course.open(host(baseURL, ...elements));
  await expect
    .poll(() => figures.evaluateAll((all) => all.map((figure) => figure.dataset["heard"])))
    .toEqual(Object.values(expected));

  await page.unroute(/lab_bg.*wasm/);
  await figures.nth(2).frameLocator("iframe").getByRole("button", { name: "Try again" }).press("Enter");
  await expect(figures.nth(2)).toHaveAttribute(STATUS, "ready");
});

test("a seed fixes the order of options, whatever the browser has stored", async ({ page, course, baseURL }) => {
  const frame = await course.open(host(baseURL, 'name="asked-first" seed="1"'));
  const figure = page.locator("fencelab-figure");
  const order = async (): Promise<(string | null)[]> => {
    await expect(figure).toHaveAttribute(STATUS, "ready");
    return frame.getByRole("radio").evaluateAll((all) => all.map((option) => option.getAttribute("value")));
  };
  const first = await order();
  await frame.locator("body").evaluate(() => localStorage.setItem("fencelab:order", "2"));
  await change(figure, "seed", "2");
  expect(await order()).not.toEqual(first);
  await change(figure, "seed", "1");
  expect(await order()).toEqual(first);
});

test("a full-page screenshot of a lesson has every figure and quiz", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto("/zh/02-timeline/", { waitUntil: "networkidle" });
  const lastPicture = page.locator("main > fencelab-timeline .fl-figure").last();
  await expect.poll(() => lastPicture.evaluate((picture) => picture.scrollWidth - picture.clientWidth)).toBe(0);
  const screenshot = await page.screenshot({ fullPage: true });
  const islands = page.locator("fencelab-timeline, fencelab-quiz, fencelab-level").filter({ visible: true });
  const colourCounts = await islands.evaluateAll(async (all, png) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${png}` });
    await image.decode();
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
    canvas?.drawImage(image, 0, 0);
    return all.map((island) => {
      const { x, y, width, height } = island.getBoundingClientRect();
      return canvas ? new Set(new Uint32Array(canvas.getImageData(x, y, width, height).data.buffer)).size : 0;
    });
  }, screenshot.toString("base64"));
  expect(colourCounts.length).toBeGreaterThan(3);
  // A blank island has only its background and its border.
  expect(Math.min(...colourCounts)).toBeGreaterThan(50);
});

test("the manual's Playwright test passes outside the checkout", ({ baseURL, launchOptions }) => {
  const manual = readFileSync(new URL("../../docs/ci.md", import.meta.url), "utf8");
  const [, html = "", spec = ""] = /## Test your page.*?```html\n(.*?)```.*?```js\n(.*?)```/s.exec(manual) ?? [];
  const run = runUsersTest(html, spec, baseURL ?? "", launchOptions);
  expect(run.status, run.stdout + run.stderr).toBe(0);
});
