// Finds a page's questions, and replaces them with those of an attempt that began with an earlier version of the lesson.

import type { Question } from "../generated";
import type { Island } from "../islands/island";
import type { Lang, Tools } from "../page/notes";
import { type Questions, SCORED } from "./frame-attempt";

const ADDED_LATER: Record<Lang, string> = {
  zh: "这部分是你开始作答之后才加入本课的，不属于本次作答。",
  en: "This part was added to the lesson after you began, so it isn't in your attempt.",
};

const TRY_UNSCORED: Record<Lang, string> = { zh: "做做看，不计分", en: "Try it without a score" };

const FURTHER_DOWN: Record<Lang, string> = {
  zh: "本次作答保留你开始时的题目顺序，所以这道题在后面。",
  en: "Your attempt keeps the order that it began with, so this question is further down.",
};

// A question or a level, and the file that has its data.
interface Source {
  id: string;
  src: string;
}

interface SpareSource extends Source {
  once: boolean;
  // The id of the question that has its place on the page now.
  successor?: string;
}

export interface QuizFile {
  lesson: string;
  quiz: { items: Question[] };
  figures?: object;
  beliefs?: Record<string, { belief: string }>;
  topics: { id: string }[];
}

// It lists what the lesson has but doesn't show. web/site/src/render/island.rs writes it.
const spareList = (): HTMLElement | null => document.querySelector("[data-spare]");
const spareSources = (): SpareSource[] => JSON.parse(spareList()?.dataset["spare"] ?? "[]");

// The id of the lesson whose questions the page has, if it has any.
export const pageLesson = (): string | undefined =>
  (document.querySelector<HTMLElement>(SCORED) ?? spareList())?.dataset["lesson"];

// A prediction that comes before its lesson has taught anything doesn't count.
const scoredIn = (island: Element): HTMLElement[] => [
  ...island.querySelectorAll<HTMLElement>("[data-item]:not([data-unscored])"),
];
const idOf = (question: HTMLElement): string => question.dataset["item"] ?? "";
const isLevel = ({ src }: Source): boolean => src.startsWith("level-");

// Not by `:has()`: a browser without it may still show questions, and their grade would get lost.
export function pageQuestions(): Questions {
  const shown = [...document.querySelectorAll(SCORED)].flatMap(scoredIn);
  const spare = spareSources();
  // Only where the question says so: what has to be dragged or ordered is solved by trying.
  const once = shown.filter((question) => question.querySelector(".fl-first-counts")).map(idOf);
  once.push(...spare.filter((source) => source.once).map((source) => source.id));
  const firstCounts = document.querySelector("[data-attempts=first]") !== null;
  return { current: shown.map(idOf), spare: spare.map((source) => source.id), once: firstCounts ? once : [] };
}

const scoredIslands = (): Island[] =>
  [...document.querySelectorAll<Island>(SCORED)].filter((island) => scoredIn(island).length > 0);

// The data files of the page's quizzes, and of the spare questions among these. Call it before `showQuestions`.
export function quizFiles(asked: string[]): string[] {
  const shown = scoredIslands().filter((island) => island.localName === "fencelab-quiz");
  const spare = spareSources().filter((source) => asked.includes(source.id) && !isLevel(source));
  return [...new Set([...shown.flatMap((island) => island.dataset["src"] ?? []), ...spare.map(({ src }) => src)])];
}

// A question that the lesson has moved up goes back behind those that came before it in the attempt.
function keepOrder(asked: string[], idsIn: (island: Island) => string[], tools: Tools): void {
  const placeOf = (island: Island): number => asked.findIndex((id) => idsIn(island).includes(id));
  const islands = scoredIslands().filter((island) => placeOf(island) >= 0);
  islands.sort((first, second) => placeOf(first) - placeOf(second));

  for (const [place, island] of islands.entries()) {
    const previous = islands[place - 1];
    if (!previous || previous.compareDocumentPosition(island) & Node.DOCUMENT_POSITION_FOLLOWING) continue;
    const lang = tools.langOf(island);
    island.before(tools.notice(lang, "later", FURTHER_DOWN[lang]));
    previous.after(island);
  }
}

// The questions that the page was last arranged for, and how to take that back.
let arranged: { asked: string; undo: () => void } | undefined;

// Has the page show these questions and no others. A host's attempt may follow the one that the browser has kept.
export function showQuestions(asked: string[], tools: Tools): void {
  // Without this mark, a self-test chooses its questions by what the browser has kept.
  document.body.dataset["attempt"] = "";
  arranged ??= { asked: pageQuestions().current.join(), undo: () => {} };
  if (asked.join() === arranged.asked) return;
  arranged.undo();

  const parts = (): Element[] => [...document.querySelectorAll(`${SCORED}, .fl-note-later`)];
  const before = parts();
  const places = scoredIslands().map((island) => ({ island, marker: document.createComment("") }));
  for (const { island, marker } of places) island.before(marker);
  arrange(asked, tools);

  const undo = (): void => {
    for (const part of parts()) if (!before.includes(part)) part.remove();
    for (const { island, marker } of places) marker.replaceWith(island);
  };
  arranged = { asked: asked.join(), undo };
}

// A spare question takes the place of its successor, or else joins the page's last quiz.
function arrange(asked: string[], tools: Tools): void {
  const spare = spareSources().filter((source) => asked.includes(source.id));
  const spareItems = spare.filter((source) => !isLevel(source));
  const quizzes = scoredIslands().filter((island) => island.localName === "fencelab-quiz");
  const lastQuiz = quizzes.at(-1);
  const hasSuccessor = (island: Island, { successor }: SpareSource): boolean =>
    scoredIn(island).some((question) => idOf(question) === successor);
  const quizFor = (source: SpareSource): Island | undefined =>
    quizzes.find((quiz) => hasSuccessor(quiz, source)) ?? lastQuiz;
  const addedTo = (island: Island): SpareSource[] => spareItems.filter((source) => quizFor(source) === island);
  keepOrder(asked, (island) => [...scoredIn(island).map(idOf), ...addedTo(island).map(({ id }) => id)], tools);

  const islands = scoredIslands();
  const last = islands.at(-1) ?? spareList();
  if (!last) return;
  // A question that is shown again brings its own anchor.
  for (const { id } of spare) document.getElementById(`fl-${last.dataset["lesson"]}-${id}-stem`)?.remove();
  last.after(...spare.filter(isLevel).map(({ src }) => islandLike(last, "fencelab-level", src)));
  if (!lastQuiz && spareItems.length > 0) last.after(quizOf(spareItems, asked, last));
  for (const island of islands) {
    const own = scoredIn(island).map((question) => ({ id: idOf(question), src: island.dataset["src"] ?? "" }));
    const kept = own.filter((source) => asked.includes(source.id));
    const added = addedTo(island);
    if (kept.length === own.length && added.length === 0) continue;
    const all = [...kept, ...added];
    if (all.length > 0) island.after(quizOf(all, asked, island));
    // Where a page has several quizzes, the text around each is about its own questions.
    const fitsText = kept.length > 0 || added.some((source) => quizzes.length === 1 || hasSuccessor(island, source));
    if (!fitsText) island.before(addedLater(island, tools));
    island.remove();
  }
  // New islands have no first picture, so they can't wait until the student scrolls to them.
  for (const island of document.querySelectorAll<Island>(`:is(${SCORED}):empty`)) void island.wake();
}

// Stands in for an island. The student can still open that, since the lesson may teach with it.
function addedLater(island: Island, tools: Tools): HTMLElement {
  const lang = tools.langOf(island);
  const notice = tools.notice(lang, "later", ADDED_LATER[lang]);
  const button = tools.button(TRY_UNSCORED[lang], async () => {
    notice.after(island);
    button.remove();
    await island.wake();
    island.enter();
  });
  notice.append(button);
  return notice;
}

// A new island of the same lesson, with the same options.
function islandLike(model: HTMLElement, tag: string, src: string): Island {
  const island = document.createElement(tag) as Island;
  island.dataset["lesson"] = model.dataset["lesson"];
  island.dataset["src"] = src;
  if ("lab" in model.dataset) island.dataset["lab"] = "";
  return island;
}

// A quiz of these questions, in the order of `asked`.
function quizOf(sources: Source[], asked: string[], model: HTMLElement): Island {
  const files = [...new Set(sources.map((source) => source.src))];
  const ids = asked.filter((id) => sources.some((source) => source.id === id));
  const island = islandLike(model, "fencelab-quiz", files.join(" "));
  const fetchFile = island.fetchProps;
  island.fetchProps = async (): Promise<QuizFile> => {
    const fetched = (await Promise.all(files.map(fetchFile))) as [QuizFile, ...QuizFile[]];
    const items = fetched.flatMap((file) => file.quiz.items);
    const topics = new Map(fetched.flatMap((file) => file.topics).map((topic) => [topic.id, topic]));
    return {
      ...fetched[0],
      quiz: { items: ids.flatMap((id) => items.filter((item) => item.id === id)) },
      figures: Object.assign({}, ...fetched.map((file) => file.figures)),
      beliefs: Object.assign({}, ...fetched.map((file) => file.beliefs)),
      topics: [...topics.values()],
    };
  };
  return island;
}
