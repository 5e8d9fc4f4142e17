// Turns the SQL worker's reply into what a page says, in "Check my SQL" and in challenges.

import type { Lang } from "./notes";
import type { Example, Reply } from "./sql-worker";

export interface Verdict {
  answer: "safe" | "broken" | "unproved" | "stopped" | "mistake";
  says: string;
  // The way out of a mistake.
  help: string;
  // What the answer relies on.
  rules: string;
  // The answer that was checked, to be copied.
  runnable: string;
  // The line that it's about, from 0.
  line: number | null;
  example: Example | null;
}

const WORDS = {
  zh: {
    failed: "检查没能运行。第一次使用要联网下载SQLite，请再试一次。",
    mistake: (line: number, message: string): string => `第${line}行：${message}`,
    noResult: (message: string): string => `改了表之后，结果查不出来了：${message}`,
    keepTables: "保留原有的表和列",
  },
  en: {
    failed: "The check couldn't run. The first time, it needs the network to load SQLite. Try again.",
    mistake: (line: number, message: string): string => `Line ${line}: ${message}`,
    noResult: (message: string): string => `After your changes to the tables, the result can't be read: ${message}`,
    keepTables: "keep the tables and columns that are there",
  },
};

export function verdictOf(reply: Reply, lang: Lang): Verdict {
  const words = WORDS[lang];
  const bare = { help: "", rules: "", runnable: "", line: null, example: null };
  if ("error" in reply) {
    console.error(reply.error);
    return { ...bare, answer: "stopped", says: words.failed };
  }
  if ("diagnostics" in reply) {
    const [{ line, message, help, inExercise }] = reply.diagnostics;
    if (inExercise) return { ...bare, answer: "mistake", says: words.noResult(message), help: words.keepTables };
    return { ...bare, answer: "mistake", says: words.mistake(line + 1, message), help, line };
  }
  const { says, rules, example, runnable = "" } = reply;
  const answer = reply.answer === "nothing-to-break" ? "unproved" : reply.answer;
  return { answer, says, help: "", rules, runnable, example, line: reply.doubt?.line ?? reply.limit?.line ?? null };
}
