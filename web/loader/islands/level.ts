// Mounts levels and challenges, and does what they ask of the page: copying, links, and bringing a new screen into view.

import { encode } from "../link/codec";
import { copy, type CopyWords, lab } from "../link/copy-link";
import { levelProgress } from "../page/kept";
import type { Lang, Tools } from "../page/notes";
import { isLink } from "../sql/draft";
import { type ChallengeProps, mountChallenge } from "./challenge";
import type { Island } from "./island";
import type { Lab } from "./lab-module";

export type Mount = (element: HTMLElement, props: object, tools: Tools) => { destroy: () => void };

// web/site/src/render/onward.rs writes it.
interface Onward {
  path?: string;
  label: string;
  levels?: (Onward & { id: string })[];
}

interface Props {
  lang: Lang;
  onward: Onward;
  // A challenge has neither.
  afterPause?: Onward;
  level?: { short_pauses: boolean };
}

const WORDS: Record<Lang, CopyWords & { noLab: string }> = {
  zh: {
    copied: "已复制。",
    byHand: "这里不能自动复制，请从框里复制：",
    label: "要复制的文本",
    noLab: "本课没有公开网址，已复制程序的文本。粘贴到演练场就能打开。",
  },
  en: {
    copied: "Copied.",
    byHand: "This can't be copied automatically. Copy it from this field:",
    label: "Text to copy",
    noLab: "This lesson has no public address, so the program's text is copied. Paste it into the lab.",
  },
};

// About how high the picture below the controls gets.
const PICTURE_PX = 240;
const MARGIN_PX = 16;

const hasSchedule = (): boolean => location.hash.startsWith("#order=");

const unsolvedOr = (onward: Onward): Onward =>
  onward.levels?.find(({ id }) => levelProgress(id) !== "solved") ?? onward;

export function start(module: Lab): Mount {
  addEventListener("hashchange", () => {
    if (hasSchedule() || isLink(location.hash)) void document.querySelector<Island>("fencelab-level")?.show(undefined);
  });
  return (element, props, tools) => {
    const { lang, level, onward, afterPause = onward } = props as Props;
    const labPage = lab()?.page;
    const home = labPage && new URL("../", labPage).href;
    const links = { home, onward: unsolvedOr(onward), afterPause: unsolvedOr(afterPause) };
    listen(element, level?.short_pauses ?? false, lang, tools);
    if (!level) return mountChallenge(module, element, { ...(props as ChallengeProps), ...links }, tools);
    return module.mount_level(element, { ...props, ...links, hash: location.hash });
  };
}

function listen(element: HTMLElement, hasShortPauses: boolean, lang: Lang, tools: Tools): void {
  const isGuest = self !== top;
  const said = (): HTMLElement => element.querySelector(".fl-level-copied") ?? element;
  element.addEventListener("fencelab-level-copy", ({ detail }) => void copy(detail, "textarea", said(), WORDS[lang]));
  element.addEventListener("fencelab-level-lab", ({ detail: text }) => {
    const home = lab();
    const hash = home && encode({ name: home.name, state: { text } });
    if (hash)
      open(
        new URL((hasShortPauses ? "?short-pauses" : "") + hash, home.page),
        isGuest ? "_blank" : "_self",
        "noopener",
      );
    else void copy(text, "textarea", said(), { ...WORDS[lang], copied: WORDS[lang].noLab });
  });
  element.addEventListener("fencelab-level-screen", () => {
    // The reader has left the link's schedule, so a reload shows their own.
    if (hasSchedule()) history.replaceState(null, "", location.pathname + location.search);
    said().replaceChildren();
    tools.focusOn(element.querySelector<HTMLElement>(".fl-level"));
    const end = element.querySelector(".fl-level-main")?.getBoundingClientRect().bottom ?? 0;
    if (element.getBoundingClientRect().top < 0 || end + PICTURE_PX > innerHeight) tools.scrollTo(element);
  });
  element.addEventListener("click", ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest("[name=read-on]")) readOn(element, tools);
    // A frame keeps the level that its host has chosen.
    if (isGuest) target.closest("a")?.setAttribute("target", "_blank");
  });
}

// Takes the reader to what follows a level in its lesson.
function readOn(level: Element, tools: Tools): void {
  const next = shownAfter(level);
  if (!next) return;
  if (next.tabIndex < 0) next.tabIndex = -1;
  tools.focusOn(next);
  tools.scrollTo(next, MARGIN_PX);
}

function shownAfter({ nextElementSibling: next, parentElement: parent }: Element): HTMLElement | null {
  if (!next) return parent && shownAfter(parent);
  return next instanceof HTMLElement && next.offsetHeight > 0 ? next : shownAfter(next);
}
