// Moves what's stored about a lesson's questions from the ids of an earlier version to today's. In a quiz block, a
// question without an id of its own gets one from its position, so inserting a question changes the ids of the others.
// crates/lesson/src/record/ has the formats.

import { checksum } from "./checksum";
import { type Fingerprint, pairUp } from "./fingerprints";
import { answerKey, GONE, PREFIX } from "./kept";

export type StoredEntry = [key: string, value: string];

export class Renaming {
  // Today's ids and names, by the earlier ones.
  readonly #questions: Map<string, string>;
  readonly #figures = new Map<string, string>();
  // The same for the options of each of today's questions.
  readonly #options = new Map<string, Map<string, string>>();
  // For a question that's gone, the new one that is most like it.
  readonly #successors: Map<string, string>;
  // The names that another lesson has too, where answers were stored under them before that.
  readonly #sharedNames: string[];
  // Today's questions and options, and those that are gone.
  readonly #all: Fingerprint[];

  constructor(
    readonly lesson: string,
    earlier: Fingerprint[],
    current: Fingerprint[],
  ) {
    const pairs = pairsOrGone(earlier, current);
    this.#questions = idsOf(pairs);
    this.#successors = idsOf(successors(pairs, current));
    this.#sharedNames = earlier.flatMap(({ id, name, position }) => (position && name && name !== id ? [name] : []));

    const all = new Map(current.map((question) => [question.id, question]));
    for (const [then, now] of pairs) {
      const options = pairsOrGone(then.options ?? [], now.options ?? []);
      all.set(now.id, { ...now, options: [...new Set([...(now.options ?? []), ...options.values()])] });
      this.#options.set(now.id, idsOf(options));
    }
    this.#all = [...all.values()];

    // An exercise's text, and the pictures that follow an answer, which readers can edit.
    for (const [then, now] of this.#questions) {
      for (const end of ["", ".picture", ".fixed"]) this.#figures.set(then + end, now + end);
      for (const [from, to] of this.#options.get(now) ?? []) this.#figures.set(`${then}-${from}`, `${now}-${to}`);
    }
  }

  question(id: string): string {
    return this.#questions.get(id) ?? id;
  }

  // `question` is its earlier id. Anything but the id of an option, such as an exercise's text, stays as it is.
  given(question: string, given: string, separator = " "): string {
    const earlier = given.split(separator);
    const current = earlier.map((id) => this.#options.get(this.question(question))?.get(id) ?? id);
    return current.join(separator) === given ? given : current.sort().join(separator);
  }

  // The questions of an attempt. One that was reworded is asked in its new words, unless its score is final.
  attempt(ids: string[], isFinal: (id: string) => boolean): string[] {
    return ids.map((id) => (isFinal(id) ? undefined : this.#successors.get(id)) ?? this.question(id));
  }

  // An entry below the prefix of progress. `isAnswered` says whether this lesson has an answer under an earlier id.
  entry([key, value]: StoredEntry, isAnswered: (id: string) => boolean): StoredEntry {
    const topic = after(`${PREFIX}card:`, key);
    if (topic !== undefined) {
      // All lessons share the cards, so one with a shared name may be the other lesson's.
      const isOfOtherLesson = this.#sharedNames.length > 0 && !this.#sharedNames.some(isAnswered);
      return isOfOtherLesson ? [key, value] : [`${PREFIX}card:${this.question(topic)}`, this.#card(value)];
    }

    const question = after(answerKey(this.lesson, ""), key);
    if (question === ".questions") return [key, this.attempt(value.split("\t"), () => false).join("\t")];
    if (question === ".first-result") return [key, value.replace(/^.+/, (picks) => this.#picks(picks))];
    if (question !== undefined) {
      const answer = value.replace(/^[^\t]+/, (given) => this.given(question, given));
      return [answerKey(this.lesson, this.question(question)), answer];
    }

    const prefix = `${PREFIX}${this.lesson}:`;
    const figure = after(prefix, key)?.replace(/^[^:]+/, (name) => this.#figures.get(name) ?? name);
    return [figure === undefined ? key : prefix + figure, value];
  }

  // What to store beside the renamed entries, for the next version. Of all that's gone, only what they name stays.
  fingerprints(renamed: unknown): Fingerprint[] {
    const text = JSON.stringify(renamed);
    const needed = (all: Fingerprint[]): Fingerprint[] =>
      all
        .filter(({ id }) => !id.startsWith(GONE) || text.includes(id))
        .map(({ id, name, words, options = [] }) => ({
          id,
          ...(name === undefined ? { words } : { name, words: [] }),
          ...(options.length > 0 && { options: needed(options) }),
        }));
    return needed(this.#all);
  }

  #card(card: string): string {
    const fields = card.split("\t");
    const [, , , last, , mistake, ...picks] = fields;
    if (last === undefined) return card;

    fields[3] = this.question(last);
    if (mistake) fields[5] = this.given(picks.at(-1)?.split("/")[0] ?? last, mistake);
    fields.splice(6, picks.length, ...picks.map((pick) => this.#picks(pick)));
    return fields.join("\t");
  }

  // Each is `QUESTION/GIVEN`, with tabs between them.
  #picks(picks: string): string {
    const renamed = (_: string, question: string, given: string): string =>
      `${this.question(question)}/${this.given(question, given)}`;
    return picks.replace(/([^\t/]+)\/([^\t]*)/g, renamed);
  }
}

// The rest of a key that begins with this prefix.
export const after = (prefix: string, key: string): string | undefined =>
  key.startsWith(prefix) ? key.slice(prefix.length) : undefined;

// What's gone gets an id that nothing else has. So its answers reach no other question, and return if it does.
function pairsOrGone(earlier: Fingerprint[], current: Fingerprint[]): Map<Fingerprint, Fingerprint> {
  const pairs = pairUp(earlier, current);
  for (const then of earlier.filter((one) => !pairs.has(one))) {
    const id = then.id.startsWith(GONE) ? then.id : GONE + checksum(JSON.stringify(then));
    pairs.set(then, { ...then, id });
  }
  return pairs;
}

// Pairs what's gone with what's new, by their options alone. That only decides what is asked, and moves no answer.
function successors(pairs: Map<Fingerprint, Fingerprint>, current: Fingerprint[]): Map<Fingerprint, Fingerprint> {
  const matched = new Set(pairs.values());
  const gone = [...pairs].filter(([, now]) => now.id.startsWith(GONE)).map(([then]) => then);
  const added = current.filter((question) => !matched.has(question) && !question.id.startsWith(GONE));
  const withoutWords = ({ id, options = [] }: Fingerprint): Fingerprint => ({ id, words: [""], options });
  return pairUp(gone.map(withoutWords), added.map(withoutWords));
}

// Without fingerprints, a question was stored under its position or its name. An id that was in use wins over both.
function idsOf(pairs: Map<Fingerprint, Fingerprint>): Map<string, string> {
  const ids = new Map<string, string>();
  for (const [{ position, name }, now] of pairs) {
    if (position !== undefined && name !== undefined) ids.set(position, now.id).set(name, now.id);
  }
  for (const [then, now] of pairs) ids.set(then.id, now.id);
  return ids;
}
