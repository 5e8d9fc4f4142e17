// Editing the diagram by pointer: drag, select and compare.
import { expect, type Locator, type Page } from "@playwright/test";
import { paste } from "./editor";
import { test } from "./fixtures";
import { Timeline } from "./lesson";

interface Point {
  x: number;
  y: number;
}

async function middle(locator: Locator): Promise<Point> {
  const box = await locator.boundingBox();
  if (!box) throw new Error("it is not drawn");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

async function dragBy(page: Page, grip: Locator, dx: number): Promise<void> {
  await grip.scrollIntoViewIfNeeded();
  const { x, y } = await middle(grip);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + dx, y, { steps: 6 });
}

test("a line without a time gets one when it is dragged along its lane", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const before = await timeline.text.inputValue();
  const { second } = await timeline.grip();
  await dragBy(page, timeline.root.locator("[data-handle=start][data-line='6'] circle"), 3 * second);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/\n1[34](\.\d)?s {2}B acquire -> token=42/);
  await timeline.button("Undo").click();
  await expect(timeline.text).toHaveValue(before);
});

test("the arrival of a write can be dragged, and the lease's end", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await paste(timeline.text, "lock L  lease 10s  tokens from 41\nstore S  accepts token > seen\n\n0s  A acquire\n2s  A write \"a\"  # mine\n20s A acquire\n");
  const { width } = (await timeline.root.locator(".fl-svg").boundingBox()) ?? { width: 0 };
  await dragBy(page, timeline.root.locator("[data-handle=delay] circle"), width / 5);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/2s {2}A write "a" delay [\d.]+s {2}# mine\n/);
  await dragBy(page, timeline.root.locator("[data-handle=lease-end] circle"), -width / 8);
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/lease [4-8](\.\d)?s {2}tokens/);
});

test("a drag snaps to what happens elsewhere, shows the line, and Alt suspends it", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { x, y, second } = await timeline.grip();
  await page.mouse.move(x, y);
  await page.mouse.down();
  // Near the end of A's lease, at 10 s.
  await page.mouse.move(x - 21 * second + 3, y, { steps: 8 });
  await expect(timeline.root.locator(".fl-snap")).toHaveCount(1);
  await expect(timeline.text).toHaveValue(/A pause (9|9\.001|8\.999)s/);
  await page.keyboard.down("Alt");
  await page.mouse.move(x - 21 * second + 4, y);
  await expect(timeline.root.locator(".fl-snap")).toHaveCount(0);
  await page.keyboard.up("Alt");
  await page.mouse.up();
});

test("at its limit a drag stops and says why", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { x, y } = await timeline.grip();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 900, y, { steps: 8 });
  await expect(timeline.text).toHaveValue(/A pause 0s/);
  await expect(timeline.root.locator(".fl-notice")).toContainText("can't end before it starts");
  await page.mouse.up();
});

test("a drag whose pointer is lost is kept", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const { x, y, second } = await timeline.grip();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 10 * second, y, { steps: 5 });
  await expect(timeline.text).toHaveValue(/A pause 20(\.\d)?s/);
  await timeline.pause.evaluate((grip) => {
    const lost = new PointerEvent("lostpointercapture", { bubbles: true, pointerId: 1 });
    grip.dispatchEvent(lost);
  });
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(/A pause 20(\.\d)?s/);
  await expect(timeline.button("Undo")).toBeEnabled();
});

test("settings are changed from a panel, in their own line", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.show("more");
  const lock = timeline.root.getByRole("group", { name: "lock L" });
  await lock.locator("select").first().selectOption("uuid");
  await expect(timeline.text).toHaveValue(/lock L {2}lease 10s {2}tokens uuid\n/);
  await timeline.button("Undo").click();
  await expect(timeline.text).toHaveValue(/tokens from 41\n/);
});

test("two runs stand on one axis; the first difference is ringed and said", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.show("more");
  await timeline.button("Compare").click();
  await expect(timeline.root.locator(".fl-difference")).toContainText("the same so far");
  await timeline.root.getByRole("radio", { name: "no check" }).check();
  await expect(timeline.root.locator(".fl-view .fl-svg")).toHaveCount(2);
  await expect(timeline.root.locator(".fl-differs")).toHaveCount(2);
  const difference = timeline.root.locator(".fl-difference");
  await expect(difference).toContainText("S rejects A's write");
  await expect(difference).toContainText("S accepts");
  const rings = await timeline.root.locator(".fl-differs").all();
  const [above, below] = [await middle(rings[0] as Locator), await middle(rings[1] as Locator)];
  expect(Math.abs(above.x - below.x)).toBeLessThan(1);
  await timeline.button("Stop comparing").click();
  await expect(timeline.root.locator(".fl-view .fl-svg")).toHaveCount(1);
});

test("a verdict lights up its events and the way to them", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.root.getByRole("radio", { name: "no check" }).check();
  await expect(timeline.root.locator(".fl-path line")).toHaveCount(0);
  const lost = timeline.root.locator("[data-property=acknowledged-write-lost]");
  await timeline.show("more");
  await lost.getByRole("button").click();
  await expect(timeline.root.locator(".fl-harm")).toHaveText("B's write is lost");
  expect(await timeline.root.locator(".fl-path line").count()).toBeGreaterThan(4);
});

test("between the values at which they change, the outcomes are named", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await expect(timeline.root.locator("[data-band]")).toHaveCount(3);
  await expect(timeline.root.locator(".fl-band.fl-on")).toHaveText(/write rejected/);
  await timeline.field.fill("5");
  await timeline.field.press("Enter");
  await expect(timeline.root.locator(".fl-band.fl-on")).toHaveText(/in order/);
});

test("it plays, faster if asked, and stops at the end", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.show("more");
  const now = timeline.playhead;
  await timeline.root.getByRole("combobox", { name: "Speed" }).selectOption("400");
  await timeline.button("Play").click();
  await expect(timeline.button("Pause")).toBeVisible();
  await expect(now).not.toHaveAttribute("aria-valuetext", "the end");
  await expect(now).toHaveAttribute("aria-valuetext", "the end");
  await expect(timeline.button("Play")).toBeVisible();
});

test("a step pauses the playback, which goes on from there", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  await timeline.show("more");
  await timeline.root.getByRole("combobox", { name: "Speed" }).selectOption("50");
  const now = timeline.playhead;
  await timeline.button("Play").click();
  await timeline.button("Next event").click();
  await expect(timeline.button("Play")).toBeVisible();
  const stepped = (await now.getAttribute("aria-valuetext")) ?? "";
  await timeline.button("Play").click();
  await expect(now).not.toHaveAttribute("aria-valuetext", stepped);
  await timeline.button("Pause").click();
  expect(Number.parseFloat((await now.getAttribute("aria-valuetext")) ?? "")).toBeGreaterThan(Number.parseFloat(stepped));
});

test("dragging the bar of a pause moves it, and keeps its length", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const text = "lock L lease 30s\n0s A acquire\n2s A pause 8s\n";
  await paste(timeline.text, text);
  const { x, y, second } = await timeline.grip();
  await page.mouse.move(x - 4 * second, y);
  await page.mouse.down();
  await page.mouse.move(x + second, y, { steps: 5 });
  await page.mouse.up();
  await expect(timeline.text).toHaveValue(text.replace("2s", "7s"));
  await page.keyboard.press("Control+z");
  await expect(timeline.text).toHaveValue(text);
});

test("after a release, an outline leads to the lease's handle", async ({ page }) => {
  const { root, text } = await Timeline.open(page, "en");
  await expect(root.locator(".fl-unused")).toHaveCount(0);
  await paste(text, "lock L lease 10s\n0s A acquire\n2s A release\n5s B acquire\n");
  const handle = await middle(root.getByRole("button", { name: "Length of a lease" }).locator("circle"));
  const end = await root.locator(".fl-unused line").evaluate((it) => it.getBoundingClientRect().right);
  expect(Math.abs(end - handle.x)).toBeLessThan(2);
});

test("who wants less motion gets steps", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const timeline = await Timeline.open(page, "en");
  const times = await timeline.root.locator(".fl-trace tbody td:first-child").allTextContents();
  await timeline.show("more");
  await timeline.root.getByRole("combobox", { name: "Speed" }).selectOption("400");
  await timeline.button("Play").click();
  const seen = new Set<string>();
  await expect
    .poll(async () => seen.add((await timeline.playhead.getAttribute("aria-valuetext")) ?? "").has("the end"))
    .toBe(true);
  for (const time of seen) expect([...times, "the end"]).toContain(time);
});

test("a picture that is made wider scrolls, and keeps its names in view", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const figure = timeline.root.locator(".fl-figure");
  await timeline.show("more");
  for (let press = 0; press < 3; press += 1) await timeline.button("Zoom in").click();
  const [wide, place] = await figure.evaluate((it) => [it.scrollWidth, it.clientWidth] as const);
  expect(wide).toBeGreaterThan(3 * place);
  await figure.evaluate((it) => it.scrollTo({ left: it.scrollWidth }));
  const name = timeline.root.locator(".fl-name").first();
  await expect.poll(async () => (await name.boundingBox())?.x ?? -1).toBeGreaterThan(0);
  await timeline.button("Zoom out").click();
});

test("only changes of the verdict are spoken, and only once they last", async ({ page }) => {
  const timeline = await Timeline.open(page, "en");
  const said = timeline.root.locator(".fl-said");
  await expect(said).toHaveText("");
  const { x, y, second } = await timeline.grip();
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 10 * second, y, { steps: 5 });
  await page.mouse.move(x - 25 * second, y, { steps: 5 });
  await expect(said).toHaveText(timeline.words.inOrder);
  await page.mouse.up();
});
