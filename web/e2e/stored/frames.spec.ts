// Attempts that release 6db2e749 has left in a plain frame, after "Try again" had deleted their only answer.
import { expect, type FrameLocator } from "@playwright/test";
import questions from "../../../tests/stored/questions/6db2e749.json" with { type: "json" };
import stored from "../../../tests/stored/frames/6db2e749-started.json" with { type: "json" };
import { test } from "../course";
import { choose, storeForHost } from "./attempts";

const host = (path: string): string => `<script>
    scores = [];
    onmessage = ({ data }) => data.subject === "SPLICE.reportScoreAndState" && scores.push(data.score);
  </script><iframe width="1000" height="850" src="/en/${path}"></iframe>`;

function shownIn(frame: FrameLocator): Promise<unknown[]> {
  const shown = frame.locator("[data-item]:not([data-kind=predict])");
  return shown.evaluateAll((all) => all.map((question) => question.dataset["item"]));
}

test("a wrong first answer stays final", async ({ page, course, baseURL }) => {
  await storeForHost(page, stored["frame L2 first wrong, Try again"], baseURL);
  const frame = await course.open(host("02-timeline/?attempts=first"), "here");
  await expect.poll(() => shownIn(frame)).toEqual(questions["02-timeline"]);
  await choose(frame, "asked-first", "overwritten");
  await expect.poll(() => page.evaluate("scores")).toEqual([0]);
});

test("an exercise's text keeps its attempt", async ({ page, course, baseURL }) => {
  await storeForHost(page, stored["frame L5 wrong button"], baseURL);
  const frame = await course.open(host("05-scope/"), "here");
  await expect.poll(() => shownIn(frame)).toEqual(questions["05-scope"]);
});

test("a first answer in today's frame of one question starts no attempt at its lesson", async ({ course }) => {
  const question = await course.open(host("embed/02-timeline/asked-first/?attempts=first"), "here");
  await choose(question, "asked-first", "b-is-safe");

  const lesson = await course.open(host("02-timeline/?attempts=first"), "here");
  await choose(lesson, "renewed-and-checked", "database");
  expect(await shownIn(lesson)).not.toContain("asked-first");
});
