// A round of practice, with other numbers than in the round before. The quiz chooses the questions
// (crates/lesson/src/review/next.rs).

import type { Island } from "../islands/island";

interface Item {
  id: string;
  misconception: string;
}

// `review.json`
interface Questions {
  quiz: { items: Item[] };
  variants: Item[];
}

const KEY = "fencelab:round";
let rounds = 0;

// Replaces the questions of the review page, and returns their island.
export async function practice(): Promise<Island | undefined> {
  const answer = await fetch("review.json", { cache: "no-cache" });
  if (!answer.ok) throw new Error(`review.json: ${answer.status}`);
  const { variants, quiz, ...props } = (await answer.json()) as Questions;
  const round = nextRound();
  const items = quiz.items.map((item) => variantOf(item, variants, round));
  const old = document.querySelector<Island>("fencelab-quiz.review");
  if (!old) return undefined;
  const island = document.createElement(old.localName) as Island;
  [island.className, island.lang] = [old.className, old.lang];
  island.dataset["props"] = JSON.stringify({ ...props, round, quiz: { items } });
  old.replaceWith(island);
  await island.wake();
  return island;
}

function nextRound(): number {
  rounds += 1;
  try {
    rounds = Math.max(rounds, (Number.parseInt(localStorage.getItem(KEY) ?? "", 10) || 0) + 1);
    localStorage.setItem(KEY, String(rounds));
  } catch {
    // Storage is blocked: the page counts while it's open.
  }
  return rounds;
}

// A question without variants, such as a claim, is asked as it's written.
function variantOf(item: Item, variants: Item[], round: number): Item {
  const own = variants.filter(({ id, misconception }) => id === item.id && misconception === item.misconception);
  return own[round % own.length] ?? item;
}
