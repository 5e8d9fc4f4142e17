// Stored SQL scripts, programs and timeline files keep the exit statuses that their releases gave them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { copyOfSamples, fencelab, samplesIn, text } from "./samples.mjs";

const copy = copyOfSamples();

// Release 346db866 passed this script, which was a wrong result.
const WRONG_PASS = "explore sql/346db866/unused-result.sql";
const NOT_PROVED = 4;

const STATUSES = {
  "explore sql/c7b2835c/price.sql": 1,
  "explore sql/c7b2835c/price.sql --short-pauses": 0,
  "explore sql/c7b2835c/price-fence.sql": 0,
  "explore sql/c7b2835c/withdraw.sql": 1,
  "explore sql/c7b2835c/withdraw-for-update.sql": 0,
  "explore sql/c7b2835c/withdraw-for-update.sql --states 1": 3,
  "explore sql/c7b2835c/coupon.sql": 1,
  "explore sql/c7b2835c/coupon-not-exists.sql": 4,
  "explore sql/c7b2835c/pay.sql": 0,
  "explore sql/c7b2835c/pay.sql --faults 1": 1,
  "explore sql/c7b2835c/pay.sql --fault-kinds reply-lost": 1,
  "explore sql/c7b2835c/pay-key.sql --faults 1": 0,
  "check sql/c7b2835c/price.sql": 1,
  "check sql/c7b2835c/price-fence.sql sql/c7b2835c/withdraw-for-update.sql": 0,
  "check sql/c7b2835c/withdraw-for-update.sql --states 1": 3,
  "check sql/c7b2835c/coupon-not-exists.sql": 4,
  "check sql/c7b2835c/pay.sql --faults 1": 1,
  "check sql/c7b2835c/pay-key.sql --faults 1": 0,
  "explore sql/64b823dc/never.sql": 1,
  "explore sql/64b823dc/no-lock.sql": 0,
  "explore sql/64b823dc/zero-rows.sql": 0,
  "explore sql/64b823dc/unique.sql": 0,
  "explore sql/64b823dc/dialect.sql": 2,
  "check sql/64b823dc/no-lock.sql sql/64b823dc/zero-rows.sql": 0,
  "check sql/64b823dc/never.sql": 1,
  "explore sql/334499e7/lease.sql": 1,
  "explore sql/334499e7/lease-fenced.sql": 0,
  "explore sql/334499e7/roles.sql": 1,
  "explore sql/334499e7/longest-pause.sql": 1,
  "explore sql/334499e7/deadlock.sql --deny deadlock": 4,
  "check sql/334499e7/lease-fenced.sql": 0,
  "explore sql/6db2e749/paid-after-expiry.sql": 1,
  "explore sql/6db2e749/ends-the-job.sql": 0,
  "explore sql/6db2e749/row-value.sql": 0,
  "explore sql/346db866/once-a-day.sql": 0,
  [WRONG_PASS]: NOT_PROVED,

  "run programs/aae5069/check-stock.tl": 0,
  "explore programs/aae5069/check-stock.tl --policies": 1,
  "explore programs/aae5069/raise-first.tl": 0,
  "explore programs/aae5069/raise-first.tl --states 1": 3,
  "check programs/aae5069/raise-first.tl programs/aae5069/runs-table.tl": 0,
  "check programs/aae5069/cron.tl": 1,
  "draw programs/aae5069/cron.tl": 0,
  "fmt programs/aae5069/tabs.tl": 0,
  "explore programs/c7b2835c/stock.tl": 1,
  "check programs/c7b2835c/stock.tl --short-pauses": 0,
  "explore programs/c7b2835c/forever.tl --fault-kinds crash": 1,
  "explore programs/c7b2835c/forever.tl --fault-kinds duplicate": 0,
  "check programs/c7b2835c/forever.tl --faults 1": 1,
  "explore programs/64b823dc/stock.tl --policies": 1,
  "explore programs/346db866/ignored-denial.tl": 1,

  "run timeline-files/8885458/missed-expectation.tl": 1,
  "check timeline-files/8885458/missed-expectation.tl": 1,
  "check timeline-files/8885458/other-owner.tl": 0,
  "explore timeline-files/b0b87db/late-write.tl --policies": 1,
  "explore timeline-files/b0b87db/fenced.tl": 0,
  "run timeline-files/aae5069/missed-goal.tl": 1,
  "run timeline-files/aae5069/similar-names.tl": 0,
  "explore timeline-files/aae5069/no-write.tl": 4,
  "run timeline-files/334499e7/drag.tl": 0,
  "check timeline-files/334499e7/drag-nothing.tl": 0,
  "run timeline-files/334499e7/story.tl": 0,
  "run timeline-files/6db2e749/story.tl": 0,
  "check timeline-files/887b4642/captions.tl": 0,

  "check lessons/b0b87db/checked.tl": 0,
  "explore lessons/b0b87db/checked.tl": 0,
  "fmt --check lessons/b0b87db/checked.tl": 0,
  "explore lessons/b0b87db/01-first/late.tl --short-pauses --clocks-differ --out-of-order --faults 1 --only-clients-fail": 1,
  "check lessons/aae5069/levels/02-sync.toml": 0,
  "check lessons/c7b2835c/levels/01-stock.toml lessons/c7b2835c/levels/02-pay.toml": 0,
  "check lessons/64b823dc/levels/01-stock.toml lessons/64b823dc/levels/02-sync-again.toml": 0,
};

for (const [line, status] of Object.entries(STATUSES)) {
  test(`fencelab ${line}`, () => void fencelab(copy, line, status));
}

test("every stored text has a status", () => {
  const named = Object.keys(STATUSES).flatMap((line) => line.split(" "));
  const files = ["sql", "programs", "timeline-files"].flatMap(samplesIn).flatMap(samplesIn);
  for (const file of files) assert.ok(named.includes(file), file);
});

test("a story keeps its title, its slider and its note when it's formatted or drawn", () => {
  const story = "timeline-files/334499e7/story.tl";
  assert.match(fencelab(copy, "fmt -", 0, text(story)), /title "A lock.*15s drag +note "stop-the-world GC"/s);
  assert.match(fencelab(copy, `draw ${story} --slider`, 0), /<svg.*stop-the-world/s);
});

test("a story keeps its captions when it's formatted, and is drawn with them in the order of their events", () => {
  const story = "timeline-files/887b4642/captions.tl";
  const captionsOf = (timeline) => [...timeline.matchAll(/caption "(.+?)"/g)].map(([, caption]) => caption);
  const [lock, pause, write, takeover, newPrice] = captionsOf(text(story));
  assert.deepEqual(captionsOf(fencelab(copy, "fmt -", 0, text(story))), [lock, pause, write, takeover, newPrice]);

  // A's write comes last, because A is paused.
  const words = fencelab(copy, `draw ${story} --lang en`, 0).replaceAll(/<.*?>/gs, " ");
  assert.match(words, new RegExp([lock, pause, takeover, newPrice, write].join(".*"), "s"));
});
