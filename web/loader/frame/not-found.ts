// Says why <fencelab-figure> shows nothing, and which names would work.

import type { Lang } from "../page/notes";

// The site's generator puts these in front of `embed.js`: its lessons, and the names of each page's parts.
declare const SITE_LESSONS: string[];
declare const SITE_PARTS: Record<string, string[]>;

const WORDS = {
  zh: {
    check: "Fencelab没能加载这部分内容。请检查lesson和name属性，以及这个网址能否打开：",
    lessons: "可用的lesson：",
    names: "可用的name：",
  },
  en: {
    check: "Fencelab couldn't load this part. Check the attributes lesson and name, and that this address opens: ",
    lessons: "The lessons are: ",
    names: "This lesson's names are: ",
  },
};

export function notFoundMessage(element: Element, { origin, pathname }: URL, lang: Lang): string {
  const check = WORDS[lang].check + origin + pathname;
  const names = namesOf(element);
  if (isUnknownPart(element)) {
    const list = names
      ? WORDS[lang].names + names.join(", ")
      : WORDS[lang].lessons + Object.keys(SITE_PARTS).join(", ");
    return `${check}\n${list}`;
  }
  return names || element.getAttribute("link") ? check : `${check}\n${WORDS[lang].lessons}${SITE_LESSONS.join(", ")}`;
}

// Whether the element names a part that the site doesn't have.
export function isUnknownPart(element: Element): boolean {
  const name = element.getAttribute("name");
  return !element.getAttribute("link") && Boolean(name) && !namesOf(element)?.includes(name ?? "");
}

function namesOf(element: Element): string[] | undefined {
  return new Map(Object.entries(SITE_PARTS)).get(element.getAttribute("lesson") ?? "");
}
