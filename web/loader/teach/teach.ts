// The instructor page: shows a figure, question or lesson as a course page would, and copies what to paste there.

import type { Lang, Tools } from "../page/notes";
import { lmsHeight } from "./lms-height";
import { ADDRESS_CHANGED, ownRoot, publicAddress } from "./site-address";

const WORDS: Record<Lang, Record<"page" | "lms" | "copied", string>> = {
  zh: { page: "复制到网页", lms: "复制到教学平台", copied: "已复制" },
  en: { page: "Copy for a web page", lms: "Copy for an LMS", copied: "Copied" },
};

export function open(at: HTMLElement, tools: Tools): void {
  const [lang, words] = [tools.langOf(at), WORDS[tools.langOf(at)]];
  const [group, choice] = at.querySelectorAll("select");
  const [preview, copies] = [at.querySelector(".preview"), at.querySelector(".copies")];
  const first = at.querySelector<HTMLInputElement>("[name=attempts]");
  if (!group || !choice || !preview || !copies || !first) return;

  let measuring: AbortController | undefined;
  const show = (): void => {
    const [lesson = "", name = ""] = choice.value.split("/");
    first.disabled = !choice.selectedOptions[0]?.hasAttribute("data-retries");
    const attempts = first.checked && !first.disabled ? "first" : "";
    const figure = document.createElement("fencelab-figure");
    for (const [key, value] of Object.entries({ lesson, name, lang, attempts })) if (value !== "") figure.setAttribute(key, value);
    // As it is now: once it's on the page, the element may change itself.
    const element = figure.outerHTML;
    const page = (): string => `${script(publicAddress("embed.js")).outerHTML.replace('async=""', "async")}\n${element}`;
    const path = name === "" ? `${lang}/${lesson}/` : `${lang}/embed/${lesson}/${name}/`;
    const isScored = choice.selectedOptions[0]?.hasAttribute("data-scored");
    const options: Record<string, string> = attempts ? { attempts } : {};
    let height = 0;
    const lms = (): string => {
      const frame = document.createElement("iframe");
      // A plain frame can't see which page it's on, so each copy gets a place of its own.
      const place = Math.random().toString(36).slice(2, 8);
      frame.src = withOptions(publicAddress(path), isScored ? { ...options, place } : options);
      frame.title = choice.selectedOptions[0]?.text ?? "";
      frame.allow = "clipboard-write";
      frame.width = "100%";
      frame.height = String(height);
      return frame.outerHTML;
    };
    preview.replaceChildren(figure);
    const lmsButton = tools.copyButton(words.lms, words.copied, lms);
    copies.replaceChildren(tools.copyButton(words.page, words.copied, page), lmsButton);

    // Safari copies only during the click, so the height has to be known by then.
    lmsButton.disabled = true;
    measuring?.abort();
    measuring = new AbortController();
    void lmsHeight(new URL(withOptions(path, options), ownRoot), measuring.signal).then((measured) => {
      height = measured;
      lmsButton.disabled = false;
    });
  };
  const offers = [...choice.children].map((optgroup) => [...optgroup.children]);
  const showGroup = (): void => {
    choice.replaceChildren(...(offers[group.selectedIndex] ?? []));
    choice.selectedIndex = 0;
    show();
  };
  group.addEventListener("change", showGroup);
  for (const field of [choice, first]) field.addEventListener("change", show);
  // What was copied before has the old address, so the buttons mustn't go on saying "Copied".
  addEventListener(ADDRESS_CHANGED, () => {
    if (copies.textContent !== words.page + words.lms) show();
  });
  // The preview comes from this site, whatever its public address is.
  document.head.append(script(new URL("embed.js", ownRoot).href));
  showGroup();
}

function withOptions(address: string, options: Record<string, string>): string {
  const query = new URLSearchParams(options).toString();
  return query === "" ? address : `${address}?${query}`;
}

function script(address: string): HTMLScriptElement {
  const element = document.createElement("script");
  element.async = true;
  element.src = address;
  return element;
}
