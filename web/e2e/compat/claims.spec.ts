// A lesson's claims as release 346db866 has stored them, and what their embeds tell a page.
import { readFileSync } from "node:fs";
import { expect, type FrameLocator, mergeTests } from "@playwright/test";
import events from "../../../tests/compat/346db866/events.json" with { type: "json" };
import questions from "../../../tests/compat/346db866/questions.json" with { type: "json" };
import triedAgain from "../../../tests/compat/346db866/tried-again.json" with { type: "json" };
import { test as withCourse } from "../course";
import { test as withLms } from "../lms";
import { download } from "../scorm-package";
import { choose, embeddingPage, expectReport, stateOnly, storeForHost } from "./attempts";
import { expectHeard, frozen, showQuestion } from "./released";

const test = mergeTests(withCourse, withLms);

// The student got the first claim wrong and the second right, and pressed "Try again" after each.
async function finishLesson(frame: FrameLocator): Promise<void> {
  const shown = frame.locator("[data-item]:not([data-kind=predict])");
  const ids = (): Promise<unknown[]> => shown.evaluateAll((all) => all.map((question) => question.dataset["item"]));
  await expect.poll(ids).toEqual(questions["02-timeline"]);
  const reopened = await showQuestion(frame, "deleted-by-mistake");
  await expect(reopened.getByRole("radio").first()).toBeEnabled();
  await choose(frame, "etcd-and-tokens", "not-seen");
}

test("in a frame, a lesson keeps its questions and its score after “Try again”", async ({ page, course, baseURL }) => {
  await storeForHost(page, triedAgain.frame.stored, baseURL);
  await finishLesson(await course.open(embeddingPage(baseURL, "02-timeline"), "here"));
  await expectHeard(page, triedAgain.frame.heardAfterward);
});

test("in an LMS, a lesson keeps its first answers after “Try again”, and an unsent one arrives", async ({
  page,
  lms,
}) => {
  const { record, unsent, finished } = triedAgain.scorm;
  lms.files = await download(page, "/en/scorm/02-timeline.zip");
  lms.records["bob"] = stateOnly(record);
  const frame = await lms.launch(page, "bob");
  await expectReport(lms, "bob", record);
  await finishLesson(frame);
  await expectReport(lms, "bob", finished);

  // Ada gave that last answer while the network was down.
  lms.records["ada"] = record;
  await page.evaluate((entries) => void Object.assign(localStorage, entries), unsent);
  await lms.launch(page, "ada");
  await expectReport(lms, "ada", finished);
});

test("an embed's events keep their fields, for each kind of answer", async ({ page, course, baseURL }) => {
  const html = readFileSync(frozen("346db866/embed.html"), "utf8").replace("https://example.org", baseURL ?? "");
  const frame = await course.open(html);
  const element = page.locator("fencelab-figure");
  const press = (name: string): Promise<void> => frame.getByRole("button", { name }).click();
  // Each frame's events begin with its status.
  const frameStarts = events.heard.flatMap(({ type }, place) => (type.startsWith("fencelab-") ? [place] : [])).slice(1);
  const embedNext = async (name: string, status = "ready"): Promise<void> => {
    await expectHeard(page, events.heard.slice(0, frameStarts.shift()));
    await element.evaluate((figure, name) => figure.setAttribute("name", name), name);
    await expect(element).toHaveAttribute("data-fencelab-status", status);
  };

  await expect(element).toHaveAttribute("data-fencelab-status", "ready");
  await choose(frame, "renewed-and-checked", "fresh");
  await press("Try again");
  await press("I don't know");
  await press("Try again");
  await frame.locator("input[value=database]").check();
  await press("I'm guessing");

  await embedNext("predict-close");
  await choose(frame, "close", "0");

  await embedNext("replicas-in-step");
  await choose(frame, "replicas-in-step", "pause-only");

  await embedNext("when-to-raise");
  await frame.locator("summary").click();
  await frame.getByRole("textbox").fill(events.solution);

  await embedNext("no-such-question", "failed");
  await expectHeard(page, events.heard);
});
