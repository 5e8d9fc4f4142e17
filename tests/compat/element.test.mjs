// A page that was written for the released <fencelab-timeline> gets the same figures and events.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { DARK_PAPER, hasPaper, LIGHT_PAPER, openTab, showsOutcome } from "../../web/npm/tests/figure.mjs";
import { launchBrowser, project } from "../../web/npm/tests/project.mjs";
import { root } from "../../web/npm/tests/support.mjs";

const { place } = project();

async function open(context, id, release = "64b823dc") {
  const page = join(place, release, "element.html");
  cpSync(join(root, "tests/compat", release, "element.html"), page);
  const browser = await launchBrowser();
  context.after(() => browser.close());
  const { tab, errors } = await openTab(browser);
  await tab.goto(pathToFileURL(page).href);
  return { errors, figure: tab.locator(`#${id}`), heard: () => tab.evaluate("heard") };
}

test("64b823dc: the element's question, slider, rules and names, and its event", async (context) => {
  const { errors, figure, heard } = await open(context, "rules");
  await showsOutcome(figure, "overwritten");
  await hasPaper(figure, LIGHT_PAPER);
  assert.equal(await figure.getByRole("group", { name: "Drag it. How long?" }).count(), 1);
  assert.match(await figure.locator("[data-outcome]").innerText(), /worker A.*the database/i);
  assert.equal(await figure.getByRole("radio").count(), 3);

  await figure.getByRole("radio").nth(1).check();
  await showsOutcome(figure, "late-refused");
  await figure.getByRole("slider").press("Home");
  await showsOutcome(figure, "in-order");
  const [rule, drag] = await heard();
  assert.deepEqual([rule.id, rule.outcome, drag.outcome], ["rules", "late-refused", "in-order"]);
  assert.match(rule.text, /store Db +accepts token > seen/);
  assert.doesNotMatch(drag.text, /A pause 18s/);
  assert.equal(await figure.evaluate((element) => element.text), drag.text);
  assert.deepEqual(errors, []);
});

test("64b823dc: the element's text, language, theme, solution and hidden verdict", async (context) => {
  const { errors, figure, heard } = await open(context, "fixed");
  await figure.getByRole("button", { name: "播放" }).waitFor();
  await hasPaper(figure, DARK_PAPER);
  assert.equal(await figure.getByRole("slider").count(), 0);
  assert.equal(await figure.locator('[data-outcome="overwritten"]').isVisible(), false);

  await figure.getByRole("radio", { name: "校验令牌" }).check();
  await figure.locator('[data-outcome="late-refused"]').waitFor({ state: "attached" });
  assert.deepEqual((await heard()).map(({ id, outcome }) => [id, outcome]), [["fixed", "late-refused"]]);
  assert.deepEqual(errors, []);
});

test("334499e7: the text's title, question and note, and the page's font and colours", async (context) => {
  const { errors, figure } = await open(context, "story", "334499e7");
  await showsOutcome(figure, "overwritten");
  for (const words of ["A lock isn't enough", "How long can Client 1 be paused?", "stop-the-world"]) {
    assert.ok((await figure.locator(".fl-card").textContent()).includes(words), words);
  }

  const styles = await figure.locator("*").evaluateAll((parts) =>
    parts.map((part) => getComputedStyle(part)).flatMap(({ color, backgroundColor, fill, fontFamily }) => [color, backgroundColor, fill, fontFamily]));
  const colours = ["250, 250, 1", "0, 0, 2", "0, 0, 203", "0, 100, 4", "150, 100, 5", "200, 0, 6"].map((parts) => `rgb(${parts})`);
  assert.deepEqual([...colours, "Georgia, serif"].filter((style) => !styles.includes(style)), []);
  assert.deepEqual(errors, []);
});

test("346db866: the element's status, and the events that it's ready or has failed", async (context) => {
  const { figure, heard } = await open(context, "far-below", "346db866");
  await figure.and(figure.page().locator("[data-fencelab-status=ready]")).waitFor();
  await figure.page().locator("#typo[data-fencelab-status=failed]").waitFor();

  const events = await heard();
  const typesOf = (element) => events.filter(({ id }) => id === element).map(({ type }) => type);
  assert.deepEqual([typesOf("far-below"), typesOf("typo")], [["fencelab-ready"], ["fencelab-failed"]]);
  const { reason, message } = events.find(({ id }) => id === "typo").detail;
  assert.equal(reason, "mistakes");
  assert.notEqual(message.length, 0);
});
