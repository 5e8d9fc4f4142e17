// Mounts "Check my SQL", and does what it asks of the page: updates the address, copies, saves a file, and shows a verdict.

import { copy } from "../link/copy-link";
import { linkToFigure } from "../page/link-to-figure";
import type { Lang, Tools } from "../page/notes";
import { save } from "../page/save";
import { offerChecks } from "../sql/checks";
import { type Draft, fromHash, isLink, keepInAddress, toHash } from "../sql/draft";
import type { Island } from "./island";
import type { Lab } from "./lab-module";
import type { Mount } from "./level";

const WORDS = {
  zh: {
    damaged: "链接不完整或被改过，没有打开。",
    link: { copied: "链接已复制。", byHand: "这里不能自动复制，请从框里复制：", label: "链接" },
    command: { copied: "命令已复制。", byHand: "这里不能自动复制，请从框里复制：", label: "命令" },
  },
  en: {
    damaged: "The link is incomplete or was changed, so it wasn't opened.",
    link: {
      copied: "The link is copied.",
      byHand: "The link can't be copied automatically. Copy it from this field:",
      label: "Link",
    },
    command: {
      copied: "The command is copied.",
      byHand: "This can't be copied automatically. Copy it from this field:",
      label: "Command",
    },
  },
};

// The reader's draft, if the browser can't store it. It outlasts a visit to a link.
let unstored: Draft | undefined;

export function start(module: Lab): Mount {
  addEventListener("hashchange", ({ oldURL }) => {
    if (isLink(location.hash) || isLink(new URL(oldURL).hash))
      void document.querySelector<Island>("fencelab-sql")?.show(undefined);
  });
  return (root, props, tools) => mount(module, root, props as { lang: Lang }, tools);
}

function mount(
  { mount_check_sql }: Lab,
  root: HTMLElement,
  props: { lang: Lang },
  tools: Tools,
): { destroy: () => void } {
  const { lang } = props;
  const words = WORDS[lang];
  const said = (): HTMLElement => root.querySelector(".sql-said") ?? root;
  // The island tells it first of all, and after each change.
  let shown: Draft = { text: "", faults: 0, shortPauses: false };
  const client = offerChecks(root, (exercise) => ({
    exercise,
    faults: shown.faults > 0 ? ["crash", "reply-lost"] : [],
    shortPauses: shown.shortPauses,
    lang,
  }));
  root.addEventListener("fencelab-sql-draft", ({ detail: { change, isSaved, ...draft } }) => {
    shown = draft;
    client.stop();
    said().replaceChildren();
    follow(change, draft, isSaved);
  });
  root.addEventListener(
    "fencelab-sql-link",
    () =>
      void copy(
        new URL(toHash(shown), location.href).href,
        "input",
        root.querySelector(".fl-share-said") ?? said(),
        words.link,
      ),
  );
  root.addEventListener("fencelab-sql-copy", ({ detail: command }) => {
    void copy(command, "textarea", root.querySelector(".fl-level-copied") ?? said(), words.command);
  });
  root.addEventListener("fencelab-sql-download", ({ detail: name }) =>
    save(new Blob([shown.text], { type: "application/sql" }), name),
  );
  root.addEventListener("fencelab-sql-news", () => showNews(root));
  root.addEventListener("fencelab-sql-back", () => linkToFigure()?.click());
  const linked = fromHash(location.hash);
  const app = mount_check_sql(root, { ...props, unstored, linked, isFromFigure: linkToFigure() !== null });
  if (isLink(location.hash) && !linked) root.prepend(tools.notice(lang, "link", words.damaged));
  return {
    destroy(): void {
      client.end();
      app.destroy();
    },
  };
}

// Brings the address up to date.
// How the script on the page has come about.
type Change = GlobalEventHandlersEventMap["fencelab-sql-draft"]["detail"]["change"];

function follow(change: Change, draft: Draft, isSaved: boolean): void {
  if (change === "loaded") return;
  if (change === "opened") {
    history.pushState(null, "", toHash(draft));
    return;
  }

  if (change === "left") history.pushState(null, "", location.pathname + location.search);
  if (fromHash(location.hash)) keepInAddress(draft);
  else unstored = isSaved ? undefined : draft;
}

function showNews(root: HTMLElement): void {
  root.querySelector(".sql-verdict")?.scrollIntoView({ block: "nearest" });
  // A wide result shows the first cell that is wrong.
  const cell = root.querySelector(".fl-sql-results mark");
  const frame = cell?.closest(".fl-sql-scroll");
  if (cell && frame) frame.scrollLeft += cell.getBoundingClientRect().right - frame.getBoundingClientRect().right;
}
