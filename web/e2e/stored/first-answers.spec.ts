// Attempts that releases 841fec2e and 887b4642 have stored keep their questions, their first answers and their scores.
import { expect, type FrameLocator, mergeTests, type Page } from "@playwright/test";
import inFrames from "../../../tests/stored/frames/841fec2e.json" with { type: "json" };
import progress from "../../../tests/stored/progress/841fec2e.json" with { type: "json" };
import inLms from "../../../tests/stored/scorm/841fec2e.json" with { type: "json" };
import inLmsOf887b4642 from "../../../tests/stored/scorm/887b4642.json" with { type: "json" };
import onSite from "../../../tests/stored/local-storage/841fec2e.json" with { type: "json" };
import withHost from "../../../tests/stored/splice/841fec2e.json" with { type: "json" };
import withHostOf887b4642 from "../../../tests/stored/splice/887b4642.json" with { type: "json" };
import { test as withCourse } from "../course";
import { test as withLms } from "../lms";
import { download } from "../scorm-package";
import { choose, expectReport, type GivenAnswer, goOnWithTest, stateOnly, storeForHost } from "./attempts";
import { expectAnswers, expectBeliefs, samplePath, replaceStored, spliceHost, stored } from "./samples";

const test = mergeTests(withCourse, withLms);

function withRelease<Sample>(releases: Record<string, Sample[]>): (Sample & { release: string })[] {
  return Object.entries(releases).flatMap(([release, samples]) => samples.map((sample) => ({ ...sample, release })));
}

const IN_LMS = withRelease({ "841fec2e": inLms, "887b4642": inLmsOf887b4642 });
const WITH_HOST = withRelease({ "841fec2e": withHost, "887b4642": withHostOf887b4642 });

async function goOn(root: Page | FrameLocator, lesson: string, next: GivenAnswer): Promise<void> {
  if (lesson.startsWith("self-test")) await goOnWithTest(root, [next]);
  else await choose(root, next.question, next.option);
}

for (const { title, lesson, attributes, stored, score, next, scoreAfterNext } of inFrames) {
  test(`in a frame, ${title} keeps its score`, async ({ page, course, baseURL }) => {
    await storeForHost(page, Object.fromEntries(stored), baseURL);
    const element = `<fencelab-figure lesson="${lesson}" ${attributes} lang="en"></fencelab-figure>`;
    const frame = await course.open(`<script src="${baseURL}/embed.js"></script>${element}`, "here");
    const shownScore = (): Promise<unknown> => page.evaluate('document.querySelector("fencelab-figure").score');

    await expect.poll(shownScore).toEqual(score);
    await goOn(frame, lesson, next);
    await expect.poll(shownScore).toEqual(scoreAfterNext);
  });
}

for (const { release, lesson, file, record, next, recordAfterNext } of IN_LMS) {
  test(`${release}: in an LMS, ${file} keeps its score and its first answers`, async ({ page, lms }) => {
    lms.files = await download(page, `/en/scorm/${file}`);
    lms.records["ada"] = stateOnly(Object.fromEntries(record));
    const frame = await lms.launch(page, "ada");

    await expectReport(lms, "ada", Object.fromEntries(record));
    await goOn(frame, lesson, next);
    await expectReport(lms, "ada", Object.fromEntries(recordAfterNext));
  });
}

for (const { release, lesson, path, state, next, scoreAfterNext } of WITH_HOST) {
  test(`${release}: with a SPLICE host, ${path} keeps its score`, async ({ page, course, baseURL }) => {
    const listener =
      '<script>addEventListener("message", ({ data }) => { window.score = data.score ?? window.score })</script>';
    const frame = await course.open(listener + spliceHost(`${baseURL}/en/${path}`, state));
    await goOn(frame, lesson, next);
    await expect.poll(() => page.evaluate("window.score")).toBe(scoreAfterNext);
  });
}

async function expectReadersWork(page: Page): Promise<void> {
  await page.goto("/en/02-timeline/");
  await expectAnswers(page, onSite.lessonAnswers);

  await page.goto("/en/self-test/");
  await expect(page.locator(".fl-result-head")).toContainText(`${onSite.firstForm.right} of 10`);
  await expectBeliefs(page, onSite.firstForm.beliefs);

  await page.goto("/en/self-test-2/");
  await goOnWithTest(page, onSite.secondForm.lastAnswers);
  await expect(page.locator(".fl-result-head")).toContainText(`${onSite.secondForm.right} of 10`);
  await expect(page.locator("[data-ideas=gone] li")).toHaveCount(onSite.secondForm.gone);
}

test("on the site, a lesson, a finished self-test and a started one keep their answers", async ({ page }) => {
  await replaceStored(page, onSite.stored);
  await expectReadersWork(page);
});

test("a progress file has the same", async ({ page }) => {
  await page.goto("/en/review/");
  await page.locator("[data-progress] input").setInputFiles(samplePath("progress/841fec2e.json"));
  await expect.poll(() => stored(page)).toMatchObject(progress.kept);
  await expectReadersWork(page);
});
