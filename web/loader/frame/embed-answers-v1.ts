// Reads what an embed has stored up to 841fec2e. Its entries had no place, and all embeds shared their first answers.
// Nothing changes these entries, because each place that showed them goes on from there.

import { answerKey } from "../page/kept";
import { keysOf } from "./page-storage";

const PREFIX = "fencelab:embed:";

// What told embeds apart.
export type EmbedV1 = [host: string, page: string, lesson: string, firstCounts: boolean];

// The entries by today's names (embed-answers.ts).
export function entriesV1(storage: Storage, embed: EmbedV1): Map<string, string> {
  const [, , lesson, firstCounts] = embed;
  const own = below(storage, `${PREFIX}${JSON.stringify(embed)}:`);
  if (!firstCounts) return own;

  // A self-test's result needs this entry, which only the site had.
  const beliefsKey = answerKey(lesson, ".earlier-beliefs");
  const beliefs = storage.getItem(beliefsKey);
  if (own.size > 0 && beliefs !== null) own.set(beliefsKey, beliefs);

  // An attempt has been scored by the first answers to all its questions. A first answer that no embed accounts for
  // is from before attempts listed their questions, and may be this one's.
  const ofAllEmbeds = entriesWhereFirstCounts(storage, lesson);
  for (const [question, isRight] of below(storage, `fencelab:first:${lesson}:`)) {
    const isOwn = hasQuestion([...own], lesson, question);
    if (isOwn || !hasQuestion(ofAllEmbeds, lesson, question)) own.set(`first:${question}`, isRight);
  }
  return own;
}

function below(storage: Storage, prefix: string): Map<string, string> {
  const keys = Object.keys(storage).filter((key) => key.startsWith(prefix));
  return new Map(keys.map((key) => [key.slice(prefix.length), storage.getItem(key) ?? ""]));
}

function entriesWhereFirstCounts(storage: Storage, lesson: string): [string, string][] {
  const endOfScope = `${JSON.stringify(lesson)},true]:`;
  return [...below(storage, PREFIX)].flatMap(([key, value]) => {
    const [, name] = key.split(endOfScope);
    return name === undefined ? [] : [[name, value]];
  });
}

function hasQuestion(entries: [string, string][], lesson: string, question: string): boolean {
  const names = [keysOf(lesson, question).answer, `right:${question}`];
  return entries.some(([name, value]) =>
    name === "questions" ? value.split("\t").includes(question) : names.includes(name),
  );
}
