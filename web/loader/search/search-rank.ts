// Ranks the sections of the site for a word or a whole sentence. As in BM25, rare terms count most, and no section needs
// to have them all. The course and the manual share one ranking.

import { HAN, termsOf } from "./search-terms";

export interface Entry {
  title: string;
  // For a section of the manual, what stands before its title.
  within?: string;
  path: string;
  text: string;
  also: string;
  // The glossary's terms that the section explains.
  explains?: string[];
}

// What a term is worth in a title or among a page's search words. In the text, it's worth less than 1.
const IN_TITLE = 1.5;
// A term counts this much where it's only the beginning of a word, or a part of a Chinese one.
const PARTLY = 0.4;
// A single term in the text makes a result only if it's more than this share of the query.
const SHARE_MIN = 1 / 3;
// Nearly every section says "lock", so a result needs this share of the best one's score.
const SCORE_MIN = 1 / 4;

// The manual uses the course's words too, so it comes first only where it fits clearly better. Its scores count this much.
const MANUAL_PAGE = 0.8;
// Otherwise one of its many short headings would beat the page that is about the word.
const MANUAL_SECTION = 0.5;
// A further factor for a query with a term of the glossary, which is probably a learner's.
const MANUAL_ON_SUBJECT = 0.75;

// A name such as `leases.acquire` or `--deny` is made of common words, so its exact places come first.
const NAME_IN_CODE = /\w[._]\w|--\w/;

const sum = (numbers: number[]): number => numbers.reduce((all, it) => all + it, 0);

// How often a term is among these.
function count(term: string, terms: string[]): number {
  const isChinese = HAN.test(term);
  const isPart = (it: string): boolean => (isChinese ? it.includes(term) : term.length > 2 && it.startsWith(term));
  // A single Chinese character stands alone only by chance.
  const whole = isChinese && term.length === 1 ? 0 : terms.filter((it) => it === term).length;
  return whole || (terms.some(isPart) ? PARTLY : 0);
}

interface Section {
  entry: Entry;
  title: string[];
  also: string[];
  text: string[];
}

function weightOf({ within, path }: Entry, isAboutSubject: boolean): number {
  if (within === undefined) return 1;
  const weight = path.includes("#") ? MANUAL_SECTION : MANUAL_PAGE;
  return isAboutSubject ? weight * MANUAL_ON_SUBJECT : weight;
}

export class Index {
  readonly #sections: Section[] = [];
  // The terms of each word of the glossary.
  readonly #glossary: string[][] = [];
  #usualLength = 1;

  // The course and the manual are in two files, and the course can be searched before the manual has arrived.
  add(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.#sections.push({
        entry,
        title: termsOf(entry.title),
        also: termsOf(entry.also),
        text: termsOf(entry.text),
      });
      for (const word of entry.explains ?? []) this.#glossary.push(termsOf(word));
    }
    this.#usualLength = sum(this.#sections.map(({ text }) => text.length)) / this.#sections.length || 1;
  }

  // The best come first. For a term of the glossary, the lesson that explains it is at least second: counting words
  // would prefer the many pages that only use the term.
  find(query: string): Entry[] {
    const exact = NAME_IN_CODE.test(query) ? this.#literally(query) : [];
    const ranked = [...exact, ...this.#ranked(query)];
    const asked = termsOf(query).join();
    const entries = this.#sections.map(({ entry }) => entry);
    const explaining = entries.filter(({ explains }) => explains?.some((term) => termsOf(term).join() === asked));
    return [...new Set([...ranked.slice(0, 1), ...explaining, ...ranked])];
  }

  #ranked(query: string): Entry[] {
    const terms = [...new Set(termsOf(query))];
    const rows = this.#sections.map((section) => ({ section, worths: this.#worths(section, terms) }));
    const places = terms.map((_, at) => rows.filter(({ worths }) => worths[at]).length);
    // Pairs of characters overlap, and many of them are no words.
    const weights = terms.map((term, at) => Math.log(1 + rows.length / (places[at] || 1)) * (HAN.test(term) ? 0.6 : 1));
    const asked = terms.filter((term, at) => places[at] || !HAN.test(term)).length;
    const isAboutSubject = this.#glossary.some((word) => word.every((term) => terms.includes(term)));
    const rated = rows.map(({ section, worths }) => {
      const hits = worths.filter(Boolean).length;
      const isEnough = hits > 1 || hits > asked * SHARE_MIN || worths.some((worth) => worth > IN_TITLE);
      const relevance = sum(worths.map((worth, at) => worth * (weights[at] ?? 0))) * Math.sqrt(hits);
      return { entry: section.entry, score: isEnough ? relevance * weightOf(section.entry, isAboutSubject) : 0 };
    });
    const found = rated.filter(({ score }) => score > 0).sort((one, other) => other.score - one.score);
    const [best] = found;
    return best
      ? found.filter(({ score }) => score >= best.score * SCORE_MIN).map(({ entry }) => entry)
      : this.#literally(query);
  }

  // What each of the query's terms is worth in a section.
  #worths({ title, also, text }: Section, terms: string[]): number[] {
    const isTitle = title.join() === terms.join();
    return terms.map((term) => {
      const inTitle = Math.min(count(term, title), 1);
      const inAlso = Math.min(count(term, also), 1);
      const inText = count(term, text);
      // A title that says little else is about this term, and so is a page that asks to be found by it.
      const focus = isTitle ? IN_TITLE : inTitle / (title.length + 1) + inAlso / 2;
      return IN_TITLE * Math.max(inTitle, inAlso) + focus + inText / (inText + 1 + text.length / this.#usualLength);
    });
  }

  // For a filler, or half of a known word.
  #literally(query: string): Entry[] {
    const typed = query.trim().toLowerCase();
    const entries = typed ? this.#sections.map(({ entry }) => entry) : [];
    const fields = ["also", "title", "text"] as const;
    return [...new Set(fields.flatMap((field) => entries.filter((it) => it[field].toLowerCase().includes(typed))))];
  }
}

// A text from the sentence on that has most of the query's terms.
export function fromBestSentence(text: string, query: string): string {
  const terms = termsOf(query);
  // Safari can look behind only from 16.4.
  const sentences = text.match(/.*?(?:[。？！]|[.?!] )|.+/gs) ?? [];
  const hits = sentences.map(termsOf).map((own) => terms.filter((term) => count(term, own)).length);
  return sentences
    .slice(hits.indexOf(Math.max(...hits)))
    .join("")
    .trim();
}
