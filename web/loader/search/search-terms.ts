// Turns a text into the terms that the search compares. Forms of a word, and words that mean the same, become one term.

import { FILLERS, IRREGULAR_VERBS, SYNONYMS } from "./search-words";

export const HAN = /\p{sc=Han}/u;

const BASE_FORMS = new Map<string, string>();
for (const prefix of ["", "over", "re", "un"]) {
  for (const [base, ...forms] of IRREGULAR_VERBS) {
    for (const form of forms) BASE_FORMS.set(prefix + form, prefix + base);
  }
}

// A stem needn't be a word. It only has to be the same for all forms of one.
function stemOf(word: string): string {
  // Without its ending, this word would be CAS.
  if (word === "case" || word === "cases") return "case";
  return (BASE_FORMS.get(word) ?? word)
    .replace(/(..)ie[sd]$/, "$1y")
    .replace(/(..[^su])s$/, "$1")
    .replace(/(...)(ing|ed|e)$/, "$1")
    .replace(/(....t)ion$/, "$1")
    .replace(/(..)([a-z])\2$/, "$1$2")
    .replace(/(...)ed$/, "$1"); // "Embed" has just lost what looks like an ending, so "embedded" has to lose it too.
}

// The site repeats a few thousand words, and stemming each use would take most of the time to build the index.
const stems = new Map<string, string>();

function cachedStemOf(word: string): string {
  let stem = stems.get(word);
  if (stem === undefined) {
    stem = stemOf(word);
    stems.set(word, stem);
  }
  return stem;
}

// Stems and runs of Chinese characters, with spaces between them.
function plain(text: string): string {
  const apart = text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/\p{sc=Han}+/gu, " $& ");
  return (apart.match(/[\p{L}\p{N}]+/gu) ?? []).map(cachedStemOf).join(" ");
}

const MEANINGS = new Map([
  ...FILLERS.map((word) => [plain(word), ""] as const),
  ...SYNONYMS.flatMap((words) =>
    words.map((word) => [plain(word), plain(words[0] ?? "").replaceAll(" ", "")] as const),
  ),
]);
const LONGEST_FIRST = [...MEANINGS.keys()].sort((one, other) => other.length - one.length);
const KNOWN = new RegExp(LONGEST_FIRST.map((word) => (HAN.test(word) ? word : `\\b${word}\\b`)).join("|"), "g");

// Chinese has no spaces, so what's left between known words is taken two characters at a time.
export function termsOf(text: string): string[] {
  const words = plain(text)
    .replace(KNOWN, (word) => ` ${MEANINGS.get(word)} `)
    .split(" ")
    .filter(Boolean);
  const pairs = (word: string): string[] => Array.from({ length: word.length - 1 }, (_, at) => word.slice(at, at + 2));
  return words.flatMap((word) => (word.length > 2 && HAN.test(word) ? pairs(word) : [word]));
}
