// A timeline that shows every mark, bar and line of the diagram, with everything selected and open that can be.
import { expect, type Page } from "@playwright/test";
import { paste } from "./editor";
import { Timeline, type Lang } from "./lesson";

const TEXT = `lock L  lease 10s  tokens from 41
store S  accepts token > seen
store K  accepts token >= seen + key  gap 1s

0s   A acquire
1s   A write "x" to K key "k" reply lost
3s   A retry
4s   A read S
5s   A check then write "c" to S after 1s
7s   B acquire
8s   A pause 12s
9s   A check then write "n" to S after 1s
12s  B acquire
13s  B raise S
21s  A write "late" to S delay 1s
23s  A write "l" to K key "q"
25s  B write "z" to S lost
26s  B crash 4s
32s  L snapshot
`;

// A text with lines that are met, unmet, doubtful and wrong.
export const SLIPS = `lock L  lease 10s  tokens from 41
store S  accepts token > seen

0s  A acquire -> token=41
1s  A write "a" -> rejected
1s  A write "b" -> accepted
`;

// The marks that each diagram of the scene must contain, so that no test passes because a mark is missing.
export const MARKS = {
  accepted: ".fl-token.fl-yes",
  replayed: ".fl-token.fl-replayed",
  refused: ".fl-token.fl-no",
  raised: ".fl-token.fl-raise",
  lost: ".fl-request.fl-lost",
  read: ".fl-request.fl-read",
  "let in": ".fl-harm",
  befallen: ".fl-fault",
  water: ".fl-water",
} as const;

// Opens the scene in the lab: one verdict highlighted, a line whose time changes the outcome selected, and
// the playhead in the middle.
export async function openScene(page: Page, lang: Lang): Promise<Timeline> {
  await page.goto(`/${lang}/lab/`);
  const lab = new Timeline(page, lang);
  await expect(lab.editor).toBeAttached();
  await paste(lab.text, TEXT);
  await expect(lab.headline).toHaveAttribute("data-outcome", "let-in");
  await lab.show("more");
  const verdict = lab.root.locator("[data-property=two-believe-they-hold] button");
  await verdict.click();
  await expect(lab.root.locator(".fl-path line").first()).toBeAttached();
  await lab.root.locator("[data-handle=start][data-value='23000']").focus();
  await expect(lab.root.locator(".fl-flip").first()).toBeAttached();
  await lab.showPanel("change");
  await lab.root.locator(".fl-trace td button").nth(8).click();
  // The handles show while the reader is at the picture.
  await lab.root.locator(".fl-view").hover({ position: { x: 2, y: 2 } });
  for (const mark of Object.values(MARKS)) await expect(lab.root.locator(mark).first()).toBeAttached();
  return lab;
}
