// Says why <fencelab-figure> shows nothing, and which names would work.

import type { Lang } from "../page/notes";

// The names of each lesson's parts. The site's generator puts them in front of `embed.js`.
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
  const lines = [WORDS[lang].check + origin + pathname];
  if (!element.getAttribute("link")) {
    const name = element.getAttribute("name");
    const names = new Map(Object.entries(SITE_PARTS)).get(element.getAttribute("lesson") ?? "");
    if (!names) lines.push(WORDS[lang].lessons + Object.keys(SITE_PARTS).join(", "));
    else if (name && !names.includes(name)) lines.push(WORDS[lang].names + names.join(", "));
  }
  return lines.join("\n");
}
