// A lesson's claims as release 346db866 has stored them.
import { expect, type FrameLocator, mergeTests } from "@playwright/test";
import questions from "../../../tests/stored/questions/346db866.json" with { type: "json" };
import triedAgain from "../../../tests/stored/frames/346db866-tried-again.json" with { type: "json" };
import { test as withCourse } from "../course";
import { test as withLms } from "../lms";
import { download } from "../scorm-package";
import { choose, embeddingPage, expectReport, stateOnly, storeForHost } from "./attempts";
import { expectHeard, showQuestion } from "./samples";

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
