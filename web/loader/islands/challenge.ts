// Mounts challenges, and does what they ask of the page: checks, links, and bringing a verdict into view.

import { copy } from "../link/copy-link";
import { levelProgress, noteHint } from "../page/kept";
import type { Lang, Tools } from "../page/notes";
import { offerChecks } from "../sql/checks";
import { fromHash, isLink, toHash } from "../sql/draft";
import type { Question } from "../sql/sql-worker";
import { offerKeys } from "./challenge-keys";
import type { Lab } from "./lab-module";

export interface ChallengeProps {
  lang: Lang;
  home: string | undefined;
  challenge: Pick<Question, "exercise" | "furtherData" | "atEveryStep" | "acceptedDoubts" | "faults"> & { id: string };
}

const WORDS = {
  zh: {
    damaged: "链接不完整或被改过，没有打开。",
    noAddress: "本课没有公开网址，已复制脚本的文本。",
    copy: { copied: "链接已复制。", byHand: "这里不能自动复制，请从框里复制：", label: "链接" },
  },
  en: {
    damaged: "The link is incomplete or was changed, so it wasn't opened.",
    noAddress: "This lesson has no public address, so the script's text is copied.",
    copy: {
      copied: "The link is copied.",
      byHand: "This can't be copied automatically. Copy it from this field:",
      label: "Link",
    },
  },
};

const MARGIN_PX = 8;

const hashOf = (text: string): string => toHash({ text, faults: 0, shortPauses: false });

export function mountChallenge(
  { mount_challenge }: Lab,
  root: HTMLElement,
  props: ChallengeProps,
  tools: Tools,
): { destroy: () => void } {
  const { exercise, furtherData = [], atEveryStep = false, acceptedDoubts = [], faults } = props.challenge;
  const question = { exercise, furtherData, atEveryStep, acceptedDoubts, faults, shortPauses: false, lang: props.lang };
  const client = offerChecks(root, (answer) => ({ ...question, answer }));
  const listeners = new AbortController();
  const linked = fromHash(location.hash)?.text;
  const app = mount_challenge(root, { ...props, linked });
  offerKeys(root, listeners.signal);
  offerLinks(root, props);
  watchSolution(props.challenge.id, listeners.signal);
  root.addEventListener("fencelab-sql-news", () => showNews(root, tools));
  if (isLink(location.hash) && linked === undefined)
    root.prepend(tools.notice(props.lang, "link", WORDS[props.lang].damaged));
  return {
    destroy(): void {
      listeners.abort();
      client.end();
      app.destroy();
    },
  };
}

// Covered code right below a lesson's challenge gives it away, so opening that before the win counts as a hint.
function watchSolution(id: string, signal: AbortSignal): void {
  const section = document.getElementById(`Level-${id}`)?.nextElementSibling;
  if (!(section instanceof HTMLDetailsElement && section.querySelector("pre"))) return;
  const note = (): void => {
    if (section.open && levelProgress(id) !== "solved") noteHint(id);
  };
  section.addEventListener("toggle", note, { signal });
  note();
}

function offerLinks(root: HTMLElement, { lang, home, challenge }: ChallengeProps): void {
  const words = WORDS[lang];
  root.addEventListener("fencelab-challenge-share", ({ detail: script }) => {
    const said = root.querySelector<HTMLElement>(".fl-level-foot [role=status]") ?? root;
    if (home) void copy(`${home}levels/${challenge.id}/${hashOf(script)}`, "input", said, words.copy);
    else void copy(script, "textarea", said, { ...words.copy, copied: words.noAddress });
  });
  root.addEventListener("input", ({ target }) => {
    clearCopied(root);
    // Changes to a link's script stay in the address, so that they don't replace the reader's own.
    if (target instanceof HTMLTextAreaElement && root.querySelector("[name=leave]")) setHash(hashOf(target.value));
  });
  root.addEventListener("fencelab-sql-news", () => {
    clearCopied(root);
    if (isLink(location.hash) && !root.querySelector("[name=leave]")) setHash("");
  });
}

// What was copied is about an earlier script.
function clearCopied(root: HTMLElement): void {
  for (const said of root.querySelectorAll(".fl-level-copied")) said.replaceChildren();
}

function setHash(hash: string): void {
  try {
    history.replaceState(null, "", location.pathname + location.search + hash);
  } catch {
    // Safari limits how often.
  }
}

// Scrolls no further than it takes to show the rows, the script, the verdict and the buttons. If they don't fit, the verdict wins.
function showNews(root: HTMLElement, tools: Tools): void {
  const box = (selector: string): DOMRect | undefined => root.querySelector(selector)?.getBoundingClientRect();
  // The button that was pressed is gone, or does something else now.
  tools.focusOn(
    root.querySelector<HTMLElement>(".fl-level-side :is([name=check], [name=next], [name=copy], .fl-onward)"),
  );
  const top = box(".fl-level-main")?.top ?? 0;
  const ends = [".sql-verdict", ".fl-level-side .fl-level-buttons", ".fl-level-said"].map(
    (part) => box(part)?.bottom ?? -Infinity,
  );
  const covered = box(".fl-unsaved")?.height ?? 0;
  const toBottom = Math.max(...ends) + covered + MARGIN_PX - innerHeight;
  scrollBy(0, Math.max(toBottom, Math.min(0, top - MARGIN_PX)));
}
