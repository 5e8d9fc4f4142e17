// Self-tests that release 346db866 has stored keep their questions, their result and their score.
import { expect, type FrameLocator, mergeTests, type Page } from "@playwright/test";
import inFrame from "../../../tests/stored/frames/346db866-self-test.json" with { type: "json" };
import reader from "../../../tests/stored/local-storage/346db866-self-test-answers.json" with { type: "json" };
import inLms from "../../../tests/stored/scorm/346db866-self-test.json" with { type: "json" };
import onSite from "../../../tests/stored/local-storage/346db866-self-test.json" with { type: "json" };
import withHost from "../../../tests/stored/splice/346db866-self-test.json" with { type: "json" };
import { test as withCourse } from "../course";
import { test as withLms } from "../lms";
import { download } from "../scorm-package";
import { currentClaim } from "../self-test";
import { embeddingPage, expectReport, goOnWithTest, STATE, stateOnly, storeForHost } from "./attempts";
import { expectBeliefs, expectHeard, replaceStored, spliceHost, stored } from "./samples";

const test = mergeTests(withCourse, withLms);
const { firstForm, secondForm, retake } = reader;

// A `started` test lacks its last two answers.
const lastAnswers = (form: typeof firstForm): typeof form.answers => form.answers.slice(-2);

async function expectResult(root: Page | FrameLocator, form: typeof firstForm): Promise<void> {
  await expect(root.locator(".fl-result-head")).toContainText(`${form.right} of 10`);
  await expectBeliefs(root, form.beliefs);
}

test("on the site, the first form goes on, keeps its result, and can be taken again", async ({ page }) => {
  await replaceStored(page, onSite.started);
  await page.goto("/en/self-test/");
  await goOnWithTest(page, lastAnswers(firstForm));
  await expectResult(page, firstForm);

  await replaceStored(page, onSite.finished);
  await page.goto("/en/self-test/");
  await expectResult(page, firstForm);
  expect(await stored(page)).toMatchObject(onSite.finished);

  // "Take it again" has left only the cards, so the test may begin with other questions.
  await replaceStored(page, onSite.restarted);
  await page.goto("/en/self-test/");
  await expect(currentClaim(page)).toContainText("1 of 10");
  await page.goto("/en/review/");
  await expectBeliefs(page, firstForm.beliefs);
});

test("on the site, the second form goes on, and knows which beliefs have gone", async ({ page }) => {
  const gone = page.locator("[data-ideas=gone] li");
  await replaceStored(page, onSite.secondStarted);
  await page.goto("/en/self-test-2/");
  await goOnWithTest(page, lastAnswers(secondForm));
  await expectResult(page, secondForm);
  await expect(gone).toHaveCount(secondForm.gone);

  await replaceStored(page, onSite.secondFinished);
  await page.goto("/en/self-test-2/");
  await expectResult(page, secondForm);
  await expect(gone).toHaveCount(secondForm.gone);
  expect(await stored(page)).toMatchObject(onSite.secondFinished);
});

test("in a frame, a self-test keeps its questions, its result and its score", async ({ page, course, baseURL }) => {
  const open = async (entries: Record<string, string>): Promise<FrameLocator> => {
    await storeForHost(page, entries, baseURL);
    return course.open(embeddingPage(baseURL, "self-test"), "here");
  };

  const frame = await open(inFrame.started);
  await goOnWithTest(frame, lastAnswers(firstForm));
  await expectResult(frame, firstForm);
  await expectHeard(page, inFrame.heardAfterStarted);

  await expectResult(await open(inFrame.finished), firstForm);

  await goOnWithTest(await open(inFrame.restarted), retake.slice(0, 1));
  await expectHeard(page, inFrame.heardAfterRestarted);
});

test("with a SPLICE host, a self-test keeps its questions, its result and its score", async ({
  page,
  course,
  baseURL,
}) => {
  const listener =
    '<script>addEventListener("message", ({ data }) => { window.score = data.score ?? window.score })</script>';
  const open = (state: object): Promise<FrameLocator> =>
    course.open(listener + spliceHost(`${baseURL}/en/self-test/`, state));
  const expectFinalScore = (): Promise<void> =>
    expect.poll(() => page.evaluate("window.score")).toBe(withHost.finished.score);

  const frame = await open(withHost.started.state);
  await goOnWithTest(frame, lastAnswers(firstForm));
  await expectResult(frame, firstForm);
  await expectFinalScore();

  await expectResult(await open(withHost.finished.state), firstForm);

  // The host hears of "Take it again" only with the next answer.
  await goOnWithTest(await open(withHost.retaking.state), retake.slice(1));
  await expectFinalScore();
});

test("in an LMS, a self-test keeps its questions, its result, its score and its first answers", async ({
  page,
  lms,
}) => {
  lms.files = await download(page, "/en/scorm/self-test.zip");
  for (const [student, record] of Object.entries(inLms)) lms.records[student] = stateOnly(record);

  const frame = await lms.launch(page, "started");
  await expectReport(lms, "started", inLms.started);
  await goOnWithTest(frame, lastAnswers(firstForm));
  await expectResult(frame, firstForm);
  await expectReport(lms, "started", inLms.finished);

  await expectResult(await lms.launch(page, "finished"), firstForm);
  await expectReport(lms, "finished", inLms.finished);

  const restarted = await lms.launch(page, "restarted");
  await expectReport(lms, "restarted", inLms.finished);
  const stateBefore = lms.records["restarted"]?.[STATE];
  await goOnWithTest(restarted, retake.slice(0, 1));
  await expect.poll(() => lms.records["restarted"]?.[STATE]).not.toBe(stateBefore);
  await expectReport(lms, "restarted", inLms.finished);
});
