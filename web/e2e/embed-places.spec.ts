// Each <fencelab-figure> has its own answers, and keeps them where its frame can store nothing.
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { test } from "./course";
import { turnTo } from "./lesson";
import { answerClaims, claimsOf, currentClaim } from "./self-test";

const QUESTION = 'lesson="02-timeline" name="renewed-and-checked" attempts="first"';
const QUIZ = 'lesson="02-timeline" name="check" attempts="first"';
const LESSON = 'lesson="02-timeline" attempts="first"';

const LISTENER = `<script>
  scores = [];
  addEventListener("message", ({ data }) => "score" in data && scores.push(data.score));
</script>`;

const host = (site: string | undefined, ...elements: string[]): string => `
  <script src="${site}/embed.js"></script>
  ${elements.map((attributes) => `<fencelab-figure lang="en" loading="eager" ${attributes}></fencelab-figure>`).join("")}`;

// For each element, how many questions count as right, and how many are answered.
async function expectPoints(page: Page, expected: string[]): Promise<void> {
  const points = (): Promise<string[]> =>
    page.locator("fencelab-figure").evaluateAll((all) =>
      all.map((element) => {
        const { score, questions, answered } = Object(Object(element).score);
        return `${Math.round(score * questions)} of ${answered}`;
      }),
    );
  await expect.poll(points).toEqual(expected);
}

// By keyboard, because a click may miss a frame while those above it change their heights.
async function choose(frame: FrameLocator, option: string): Promise<void> {
  await frame.owner().scrollIntoViewIfNeeded();
  const asked = frame.locator("[data-awake] [data-item=renewed-and-checked]");
  await turnTo(asked);
  for (const again of await asked.getByRole("button", { name: "Try again" }).all()) await again.press("Enter");
  await asked.locator(`input[value=${option}]`).press("Space");
  await asked.locator("button[type=submit]:enabled").press("Enter");
  await expect(asked.locator(".fl-feedback")).toBeVisible();
}

// Runs in each page and frame, and does what Chrome does in a private window.
function blockInFrames(): void {
  const refuse = (): never => {
    throw new DOMException("Access is denied.", "SecurityError");
  };
  if (self === top) return;
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(window, name, { configurable: true, get: refuse });
  }
}

for (const storage of ["open", "blocked"]) {
  test.describe(`with ${storage} storage in frames`, () => {
    test.beforeEach(async ({ context }) => {
      if (storage === "blocked") await context.addInitScript(blockInFrames);
    });

    test("a self-test goes on in a second tab and after a reload", async ({ page, context, course, baseURL }) => {
      const claims = await claimsOf(page);
      const frame = await course.open(host(baseURL, 'lesson="self-test"'));
      const other = await context.newPage();
      await other.goto(page.url());
      await expect(currentClaim(other.frameLocator("iframe"))).toContainText("1 of 10");

      await currentClaim(frame).getByRole("button", { name: "I don't know" }).press("Enter");
      await expectPoints(other, ["0 of 1"]);
      await answerClaims(other.frameLocator("iframe"), claims.slice(1, 2));
      for (const tab of [other, page]) await expectPoints(tab, ["1 of 2"]);

      await page.reload();
      await expect(currentClaim(frame)).toContainText("3 of 10");
      await expectPoints(page, ["1 of 2"]);
    });
  });
}

test("each embed on each page has its own first answer, also after a reload", async ({
  page,
  context,
  course,
  baseURL,
}) => {
  await context.addInitScript(blockInFrames);
  test.slow();
  const frames = await course.open(host(baseURL, QUESTION, QUIZ, QUESTION, LESSON));
  for (const [place, option] of ["database", "fresh", "fresh", "database"].entries()) {
    await choose(frames.nth(place), option);
  }
  const points = ["1 of 1", "0 of 1", "0 of 1", "1 of 1"];
  await expectPoints(page, points);

  await page.reload();
  await choose(frames.nth(1), "database");
  await choose(frames.nth(2), "database");
  await expectPoints(page, points);

  await page.goto(new URL("week-12", page.url()).href);
  await expectPoints(page, Array(4).fill("0 of 0"));
});

test("an exercise doesn't follow the same exercise in another embed", async ({ course, baseURL }) => {
  const exercise = 'lesson="01-two-executors" name="during-the-report" workbench';
  const frames = await course.open(host(baseURL, exercise, exercise));
  const [first, second] = [frames.first(), frames.last()];
  const text = await second.locator("[data-awake]").getByRole("textbox").inputValue();

  await first.locator("[data-awake]").getByRole("slider").press("ArrowRight");
  await expect(first.getByRole("textbox")).not.toHaveValue(text);
  await expect
    .poll(() => second.locator("body").evaluate(() => Object.values(localStorage).join()))
    .toContain("acquire");
  await expect(second.getByRole("textbox")).toHaveValue(text);
});

test("plain frames on the site's own origin tell their pages and each other apart", async ({ page, course }) => {
  const plain = '<iframe height="700" src="/en/embed/02-timeline/renewed-and-checked/?attempts=first"></iframe>';
  const frames = await course.open(LISTENER + plain + plain, "here");
  await choose(frames.first(), "fresh");
  await choose(frames.last(), "database");
  await expect.poll(() => page.evaluate("scores")).toEqual([0, 1]);

  await page.goto("/week-12/course.html");
  await choose(frames.first(), "database");
  await expect.poll(() => page.evaluate("scores")).toEqual([1]);
});

test("a plain frame that can keep nothing says that its first answers can't be trusted", async ({
  page,
  context,
  course,
  baseURL,
}) => {
  await context.addInitScript(blockInFrames);
  const frame = await course.open(`<script>onmessage = ({ data }) => "score" in data && (window.report = data)</script>
    <iframe height="900" src="${baseURL}/en/self-test/?place=week-1"></iframe>`);
  await expect(frame.locator(".fl-note-not-kept")).toContainText("can't be trusted");
  await currentClaim(frame).getByRole("button", { name: "I don't know" }).press("Enter");
  await expect.poll(() => page.evaluate("window.report")).toMatchObject({ score: 0, trusted: false });
});
