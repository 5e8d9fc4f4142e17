// Captions, `editable`, `machines` and `verdict` in <fencelab-timeline>. The rules are tested in Rust, and only their wiring here.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { example, hasStatus, LATE, openTab, showsOutcome } from "./figure.mjs";
import { launchBrowser, project } from "./project.mjs";
import { renderersIn } from "./renderers.mjs";

const { place } = project();
const RENDERERS = await renderersIn(place);
const SCRIPT = "node_modules/fencelab/script/element.js";
const NARRATED = example("<fencelab-timeline editable>");
const NARRATED_TEXT = NARRATED.replace(/<.*>\n/g, "");
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser?.close());

/** Opens a page without the element's script. It records the steps, and the keys that reach it. */
const open = async (context, html, options) => {
  const recorder = `<script>
    var steps = [], keys = [];
    addEventListener("fencelab-step", (event) => steps.push(event.detail));
    addEventListener("keydown", (event) => keys.push(event.key));
  </script>`;
  const file = join(place, "page.html");
  writeFileSync(file, `<!doctype html><meta charset="utf-8">${recorder}${html}`);
  const { tab, errors } = await openTab(browser, options);
  context.after(async () => {
    await tab.close();
    assert.deepEqual(errors, []);
  });
  await tab.goto(pathToFileURL(file).href);

  const figure = tab.locator("fencelab-timeline").first();
  const start = async () => {
    await tab.addScriptTag({ url: SCRIPT });
    await hasStatus(figure, "ready");
  };
  return { tab, figure, start };
};

const showsStep = (figure, text) => figure.locator("li[aria-current]", { hasText: text }).waitFor();
const stepOf = (figure) => figure.evaluate((element) => element.step);
const setStep = (figure, step) =>
  figure.evaluate((element, number) => Object.assign(element, { step: number }).step, step);

test("buttons and keys go through the steps from an empty picture, and the page hears of each", async (context) => {
  const { tab, figure, start } = await open(context, NARRATED);
  await start();
  assert.equal(await stepOf(figure), 0);
  assert.equal(await figure.locator(".fl-token").count(), 0);

  await figure.getByRole("button", { name: "Next step" }).click();
  await showsStep(figure, "A gets the lock");
  // On a busy machine, two keys could come before one drawing, and make one event.
  await tab.keyboard.press("ArrowRight");
  await showsStep(figure, "A stops for garbage collection");
  await tab.keyboard.press("ArrowLeft");
  await showsStep(figure, "A gets the lock");
  await tab.keyboard.press("ArrowLeft");
  await tab.waitForFunction("steps.at(-1).step === 0");
  await tab.keyboard.press("ArrowLeft");
  await figure.getByRole("button", { name: "Show all" }).click();

  const steps = await tab.evaluate("steps");
  assert.deepEqual(steps[0], { step: 1, count: 5, caption: "A gets the lock, with token 33." });
  assert.deepEqual(
    steps.map(({ step }) => step),
    [1, 2, 1, 0, null],
  );
  assert.deepEqual(await tab.evaluate("keys"), [], "no arrow key turns the page");
});

test("stepping ends on the end of the story, and a phone shows the caption with the picture", async (context) => {
  const early = NARRATED.replace(/ +caption "A wakes up.*/, "");
  const { figure, start } = await open(context, early, PHONE);
  await start();
  for (let count = 0; count < 4; count += 1) await figure.getByRole("button", { name: "Next step" }).tap();
  const caption = await figure.locator("[data-shown]", { hasText: "remembers 34" }).boundingBox();
  const picture = await figure.locator(".fl-figure").boundingBox();
  assert.ok(picture.y >= 0 && caption.y + caption.height <= PHONE.viewport.height);

  await figure.getByRole("button", { name: "Next step" }).tap();
  await figure.locator('.fl-result > [data-impact="blocked"]').waitFor();
  await figure.locator("[name=next-step][aria-disabled]").waitFor();
  await figure.getByRole("button", { name: "Previous step" }).tap();
  await showsStep(figure, "remembers 34");
});

const SENTENCES = ".fl-result > p, .fl-case-caption > p, .fl-case-text, .fl-do";

test("on a slide, the deck's keys show one sentence at a time, and then reach the deck", async (context) => {
  const slide = NARRATED.replace("editable", 'slide ask="Whose write stays?" style="height: 600px"');
  const { tab, figure, start } = await open(context, slide, { viewport: { width: 1280, height: 720 } });
  await start();
  const sentences = ["Whose write", "A gets", "A stops", "B gets", "remembers", "A wakes up", "rejected"];
  for (const [stage, words] of sentences.entries()) {
    await figure.locator(SENTENCES, { hasText: words }).locator("visible=true").waitFor();
    assert.equal(await figure.locator(SENTENCES).locator("visible=true").count(), 1, words);
    assert.equal((await figure.locator(".fl-band:visible").count()) > 0, words === "rejected", words);
    assert.deepEqual(await tab.evaluate("keys"), []);
    await tab.keyboard.press(["PageDown", "ArrowRight", " "][stage % 3]);
  }
  assert.deepEqual(await tab.evaluate("keys"), ["PageDown"]);

  const { height } = await figure.locator(".fl-card").boundingBox();
  assert.ok(height > 540 && height <= 601, `the figure is ${height} pixels high`);
  await tab.keyboard.press("ArrowLeft");
  await figure.locator("[data-shown]", { hasText: "A wakes up" }).waitFor();

  await tab.pdf();
  assert.equal(await stepOf(figure), 5, "printing leaves the slide at its step");
  await tab.emulateMedia({ media: "print" });
  assert.equal(await figure.locator(".fl-do:visible").innerText(), "Whose write stays?");
});

test("a slide without captions keeps its outcome for the second key, and a hidden slide takes none", async (context) => {
  const slide = `<section hidden><fencelab-timeline slide loading="eager">${LATE}</fencelab-timeline></section>`;
  const { tab, figure } = await open(context, `${slide}<script src="${SCRIPT}"></script>`);
  await figure.locator("[name=next-step]").waitFor({ state: "attached" });
  await tab.keyboard.press("ArrowRight");
  assert.deepEqual(await tab.evaluate("keys"), ["ArrowRight"]);

  await tab.evaluate('document.querySelector("section").hidden = false');
  assert.equal(await figure.locator(".fl-value:visible, .fl-result > p:visible").count(), 0);
  assert.match(await figure.locator(".fl-do").textContent(), /^Drag /);
  assert.doesNotMatch(await figure.locator(".fl-do").innerText(), /Drag/, "there's no slider yet");
  await figure.getByRole("button", { name: "Next step" }).click();
  await showsOutcome(figure, "overwritten");
});

test("a script sets the step, also before the element is defined, and a moved element keeps it", async (context) => {
  const early = '<script>document.querySelector("fencelab-timeline").step = 3</script>';
  const { figure, start } = await open(context, NARRATED + early);
  await start();
  await showsStep(figure, "B gets the lock");

  await figure.getByRole("slider").press("Home");
  assert.equal(await stepOf(figure), null);
  assert.equal(await setStep(figure, 3), 3);
  await showsStep(figure, "B gets the lock");
  assert.equal(await setStep(figure, 99), 5);
  await figure.locator('.fl-result > [data-impact="blocked"]').waitFor();

  await figure.evaluate(async (element) => {
    element.remove();
    await new Promise((resolve) => setTimeout(resolve));
    document.body.append(element);
  });
  await showsStep(figure, "A wakes up");
  await assert.rejects(setStep(figure, "next"), /step must be a number/);
});

test("on a phone, a reader edits the text, repairs a mistake, and resets it", async (context) => {
  const { tab, figure, start } = await open(context, `<fencelab-timeline editable>${LATE}</fencelab-timeline>`, PHONE);
  await start();
  await figure.getByRole("button", { name: "Edit" }).tap();
  const area = figure.getByRole("textbox");
  await area.fill(LATE.replace("18s", "3s").replace("B acquire", "B aquire"));
  await figure.getByText("Line 7: ").waitFor();
  await showsOutcome(figure, "overwritten");

  await figure.locator(".fl-mistake").getByRole("button").tap();
  await showsOutcome(figure, "in-order");
  await tab.keyboard.press("Control+Home");
  await tab.keyboard.type('title "Mine"\n');
  assert.equal(await figure.evaluate((element) => element.text), `title "Mine"\n${LATE.replace("18s", "3s")}`);
  assert.deepEqual(await tab.evaluate("keys"), []);
  assert.ok(await tab.evaluate("document.documentElement.scrollWidth <= innerWidth"));

  await figure.getByRole("button", { name: "Reset" }).tap();
  await showsOutcome(figure, "overwritten");
  assert.equal(await area.inputValue(), LATE);
});

test("a hidden verdict is in neither the poster nor the live figure, until the page shows it", async (context) => {
  const poster = RENDERERS.remark(`\`\`\`timeline verdict=hidden\n${LATE}  caption "B wins."\n\`\`\``);
  const { figure, start } = await open(context, poster);
  assert.doesNotMatch(await figure.textContent(), /lost|overwr|wins/);
  await start();
  assert.doesNotMatch(await figure.ariaSnapshot(), /lost|overwr|wins|accept/);
  assert.doesNotMatch(await figure.locator(".fl-svg").textContent(), /lost|overwr/);

  await figure.evaluate((element) => element.removeAttribute("verdict"));
  await figure.getByText("B's write is lost").waitFor();
  assert.match(await figure.ariaSnapshot(), /overwr/);
});

for (const [name, render] of Object.entries(RENDERERS)) {
  test(`${name}: captions read without scripts, and the figure starts at the same height`, async (context) => {
    for (const width of [390, 1000]) {
      const poster = render(`\`\`\`timeline editable\n${NARRATED_TEXT}\`\`\``);
      const { figure, start } = await open(context, poster, { viewport: { width, height: 1200 } });
      assert.equal(await figure.getByRole("listitem").nth(3).textContent(), "The store remembers 34.");
      const still = await figure.boundingBox();

      await start();
      await figure.getByRole("button", { name: "Edit" }).waitFor();
      const live = await figure.boundingBox();
      assert.ok(Math.abs(live.height - still.height) < 2, `${width}: ${still.height}, then ${live.height}`);
    }
  });
}

test("with `machines`, a reader is the workers, and the page hears of each step", async (context) => {
  const html = "<fencelab-timeline machines>lock L  tokens from 41\nstore S</fencelab-timeline>";
  const { tab, figure, start } = await open(context, html, PHONE);
  await start();
  await figure.getByRole("button", { name: "B: Acquire" }).tap();
  await figure.getByText("held by B").waitFor();
  await tab.waitForFunction(() => document.querySelector("fencelab-timeline").text.endsWith("B acquire\nnow 0s"));
  assert.ok(await tab.evaluate("document.documentElement.scrollWidth <= innerWidth"));
});
