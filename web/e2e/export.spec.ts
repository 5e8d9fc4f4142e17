// Exports: each file contains what its name promises.
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

const WORDS = {
  zh: { tl: "时间线（.tl）", svg: "图片（SVG）", png: "图片（PNG）", trace: "事件记录（文本）", json: "事件记录（JSON）" },
  en: { tl: "Timeline (.tl)", svg: "Picture (SVG)", png: "Picture (PNG)", trace: "Trace as text", json: "Trace as JSON" },
} as const;

async function saved(timeline: Timeline, button: keyof (typeof WORDS)["en"]): Promise<{ name: string; bytes: Buffer }> {
  const words = WORDS[timeline.lang];
  await timeline.show("share");
  const download = timeline.page.waitForEvent("download");
  await timeline.button(words[button]).click();
  const file = await download;
  await expect(timeline.root.locator(".fl-lab-menu .fl-share-said")).toContainText(file.suggestedFilename());
  return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
}

test("the text and the trace", async ({ page }) => {
  const timeline = await Timeline.open(page, "zh");
  await paste(timeline.text, `${await timeline.text.inputValue()}# “引号” <b>\n`);
  const tl = await saved(timeline, "tl");
  expect(tl.name).toBe("lab.tl");
  expect(tl.bytes.toString()).toBe(await timeline.text.inputValue());

  const rows = timeline.root.locator(".fl-trace tbody tr");
  const trace = await saved(timeline, "trace");
  const lines = trace.bytes.toString().trimEnd().split("\n");
  expect(trace.name).toBe("lab.txt");
  expect(lines).toHaveLength(await rows.count());
  for (const line of lines) expect(line.split("\t")).toHaveLength(3);
  const first = await rows.first().locator("td").allTextContents();
  expect(lines[0]).toBe(first.join("\t"));

  const json = await saved(timeline, "json");
  const run = JSON.parse(json.bytes.toString());
  expect(json.name).toBe("lab.json");
  expect(run.events).toHaveLength(lines.length);
  expect(run.events.map((event: { sentence: { zh: string; en: string } }) => event.sentence.zh)).toEqual(
    lines.map((line) => line.split("\t")[2]),
  );
  // Tokens are strings, since JavaScript numbers would merge large ones.
  expect(json.bytes.toString()).toContain('"token": "41"');
});

for (const colorScheme of ["light", "dark"] as const) {
  test.describe(colorScheme, () => {
    test.use({ colorScheme });
    test("the pictures stand alone, in light colours", async ({ page }) => {
      const timeline = await Timeline.open(page, "zh");
      const { bytes, name } = await saved(timeline, "svg");
      const svg = bytes.toString();
      expect(name).toBe("lab.svg");
      expect(svg).not.toMatch(/var\(|@import|<script|\son\w+=|tabindex/);
      // The file loads nothing: it refers only to its own parts and the SVG namespace.
      expect(svg.replaceAll("http://www.w3.org/2000/svg", "")).not.toMatch(/https?:|url\(["']?[^#"']|data:/);
      const parsed = await page.evaluate((text) => {
        const { documentElement: root } = new DOMParser().parseFromString(text, "image/svg+xml");
        const title = root.querySelector("title")?.textContent;
        return { name: root.localName, title, errors: root.getElementsByTagName("parsererror").length };
      }, svg);
      expect(parsed).toEqual({ name: "svg", title: timeline.words.refused, errors: 0 });
      expect(svg).toContain("#5238d0");

      const png = await saved(timeline, "png");
      const shown = await timeline.root.locator(".fl-svg").evaluate((it) => [it.clientWidth, it.clientHeight]);
      // The file ends below the axis, without the slider.
      const height = Number(/height="([\d.]+)"/.exec(svg)?.[1]);
      expect((shown[1] ?? 0) - height).toBe(70);
      expect(svg).not.toContain("的时刻");
      expect(png.bytes.subarray(0, 8).toString("latin1")).toBe("\x89PNG\r\n\x1a\n");
      // It has a margin of 16 pixels, and the verdict in one line above it.
      expect(Math.abs(png.bytes.readUInt32BE(16) - 2 * ((shown[0] ?? 0) + 32))).toBeLessThanOrEqual(2);
      expect(Math.abs(png.bytes.readUInt32BE(20) - 2 * (height + 32 + 31))).toBeLessThanOrEqual(2);

      // The file has the right colours without the page: its background, and the blue of a lease.
      const colours = await page.evaluate(async (base64) => {
        const image = new Image();
        image.src = `data:image/png;base64,${base64}`;
        await image.decode();
        const canvas = document.createElement("canvas");
        [canvas.width, canvas.height] = [image.width, image.height];
        const context = canvas.getContext("2d");
        if (!context) return [];
        context.drawImage(image, 0, 0);
        const { data } = context.getImageData(0, 0, image.width, image.height);
        const all = new Set<string>();
        for (let at = 0; at < data.length; at += 4) all.add([...data.slice(at, at + 3)].join());
        return [[...data.slice(0, 3)].join(), String(all.has("211,229,247"))];
      }, png.bytes.toString("base64"));
      expect(colours).toEqual(["245,243,236", "true"]);
    });
  });
}

test("a picture has its colours where the page's own style sheet did not come", async ({ page }) => {
  await page.route("**/*.css", (route) => route.abort());
  const svg = (await saved(await Timeline.open(page, "en"), "svg")).bytes.toString();
  for (const colour of ["#f5f3ec", "#d3e5f7", "#5238d0"]) expect(svg).toContain(colour);
});

test("when what makes files does not come, no file is promised, and it says why", async ({ page }) => {
  await page.route("**/assets/export-*.js", (route) => route.abort());
  const timeline = await Timeline.open(page, "en");
  await timeline.show("share");
  await timeline.button(WORDS.en.svg).click();
  const said = timeline.root.locator(".fl-lab-menu .fl-share-said");
  await expect(said.locator(".fl-note-missing")).toBeVisible();
  await expect(said).not.toContainText("Handed to the browser");
});

test("pictures and runs are made by the lab's own module", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await page.route("**/*.wasm", (route) => route.abort());
  expect((await saved(timeline, "svg")).name).toBe("lab.svg");
  expect((await saved(timeline, "json")).name).toBe("lab.json");
});

test("a text that has an error has no picture and no trace, and says so; the text can be saved", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await paste(timeline.text, "lock L\nA pasue 5s\n");
  await expect(timeline.root.locator(".fl-svg.fl-old")).toBeVisible();
  await timeline.show("share");
  for (const wish of ["svg", "png", "trace", "json"] as const) {
    await timeline.button(WORDS.en[wish]).click();
    await expect(timeline.root.locator(".fl-lab-menu .fl-share-said")).toContainText("has an error");
  }
  expect((await saved(timeline, "tl")).bytes.toString()).toBe("lock L\nA pasue 5s\n");
});

test("in the lab, no sample of the legend is saved as the picture", async ({ page }) => {
  await page.goto("/en/lab/");
  await expect(page.locator("fencelab-timeline[data-awake]")).toBeVisible();
  const lab = new Timeline(page, "en");
  await paste(lab.text, "hello");
  await lab.show("share");
  await lab.button(WORDS.en.svg).click();
  await expect(lab.root.locator(".fl-lab-menu .fl-share-said")).toContainText("has an error");
});

test("the buttons work by keyboard, and sharing costs nothing before it is asked for", async ({ page }) => {
  const asked: string[] = [];
  page.on("request", (request) => asked.push(new URL(request.url()).pathname));
  const timeline = await Timeline.open(page, "en");
  await timeline.root.locator(".fl-lab-menu > summary").press("Enter");
  expect(asked.filter((path) => /export|permalink/.test(path))).toEqual([]);
  for (let press = 0; press < 7; press += 1) await page.keyboard.press("Tab");
  await expect(timeline.button("Timeline (.tl)")).toBeFocused();
  const download = page.waitForEvent("download");
  await page.keyboard.press("Enter");
  expect((await download).suggestedFilename()).toBe("lab.tl");
});

test("a picture wider than its place is whole in a file and on paper", async ({ page }) => {
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await expect(lab.editor).toBeAttached();
  const times = Array.from({ length: 60 }, (_, second) => second * 5);
  const lines = times.map((second) => `${second}s A acquire\n${second + 1}s A write "w${second}"\n${second + 2}s A release`);
  await paste(lab.text, `lock L lease 3s\nstore S accepts token > seen\n${lines.join("\n")}\n`);
  const written = lab.root.locator(".fl-svg .fl-token.fl-yes");
  await expect(written.first()).toBeAttached();
  await expect.poll(() => written.count()).toBeLessThan(times.length);
  const svg = (await saved(lab, "svg")).bytes.toString();
  for (const second of times) expect(svg).toContain(`w${second}`);
  await expect.poll(() => written.count()).toBeLessThan(times.length);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect.poll(() => written.count()).toBeGreaterThanOrEqual(times.length);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await expect.poll(() => written.count()).toBeLessThan(times.length);
});

test("what no file of XML may hold is not in it", async ({ page }) => {
  await page.goto("/en/lab/");
  const lab = new Timeline(page, "en");
  await expect(lab.editor).toBeAttached();
  await paste(lab.text, 'lock L\nstore S\nA acquire\nA write "a\u0001b"\n');
  const svg = (await saved(lab, "svg")).bytes.toString();
  const faults = await page.evaluate((text) => new DOMParser().parseFromString(text, "image/svg+xml").querySelectorAll("parsererror").length, svg);
  expect(faults).toBe(0);
  expect(svg).toContain("a␁b");
});

test("closing the lab during an export stops nothing", async ({ page }) => {
  const timeline = await Timeline.inLesson(page, "en");
  // The export waits here, in its middle.
  await page.evaluate(() => {
    const decode = HTMLImageElement.prototype.decode;
    HTMLImageElement.prototype.decode = async function () {
      document.body.dataset["decoding"] = "";
      await new Promise((resolve) => addEventListener("go-on", resolve));
      return decode.call(this);
    };
  });
  await timeline.show("share");
  await timeline.button(WORDS.en.png).click();
  await expect(page.locator("body")).toHaveAttribute("data-decoding");
  await timeline.root.locator(".fl-close").click();
  await expect(timeline.root).toHaveAttribute("data-part", "figure");
  await Promise.all([page.waitForEvent("download"), page.evaluate(() => dispatchEvent(new Event("go-on")))]);
  await expect(page.locator(".fl-note-panic")).toHaveCount(0);
});
