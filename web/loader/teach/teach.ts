// The instructor page: shows a figure, question or lesson as a course page would, and copies what to paste there.

import type { Lang, Tools } from "../page/notes";
import { lmsHeight } from "./lms-height";
import { ADDRESS_CHANGED, ownRoot, publicAddress } from "./site-address";

const WORDS: Record<Lang, Record<"page" | "lms" | "copied" | "useScore", string>> = {
  zh: { page: "复制到网页", lms: "复制到教学平台", copied: "已复制", useScore: "0到1。换成你自己的代码" },
  en: { page: "Copy for a web page", lms: "Copy for an LMS", copied: "Copied", useScore: "from 0 to 1: use it here" },
};

// What the instructor has chosen.
interface Embed {
  lesson: string;
  name: string;
  lang: Lang;
  title: string;
  isScored: boolean;
  options: Record<string, string>;
}

export function open(at: HTMLElement, tools: Tools): void {
  const lang = tools.langOf(at);
  const words = WORDS[lang];
  const [group, choice] = at.querySelectorAll("select");
  const preview = at.querySelector(".preview");
  const snippets = at.querySelector(".snippets");
  const warning = at.querySelector<HTMLElement>(".first-answers-warning");
  const first = document.querySelector<HTMLInputElement>("[name=first-answers]");
  if (!group || !choice || !preview || !snippets || !warning) return;

  let measuring: AbortController | undefined;
  let shown: Snippet[] = [];
  const show = (): void => {
    const [lesson = "", name = ""] = choice.value.split("/");
    const chosen = choice.selectedOptions[0];
    const isScored = chosen?.hasAttribute("data-scored") === true;
    const hasRetries = chosen?.hasAttribute("data-retries") === true;
    const options: Embed["options"] = hasRetries && first?.checked ? { attempts: "first" } : {};
    const embed = { lesson, name, lang, title: chosen?.text ?? "", isScored, options };
    warning.hidden = !isScored || (hasRetries && !first?.checked);
    preview.replaceChildren(figureOf(embed, ""));

    let height = 0;
    const page = snippet(words.page, (place) => forPage(embed, place), tools);
    const lms = snippet(words.lms, (place) => forLms(embed, place, height), tools);
    snippets.replaceChildren(page.button, page.code, warning, lms.button, lms.code);
    shown = [page, lms];
    page.show();

    // Safari copies only during the click, so the height has to be known by then.
    lms.button.disabled = true;
    measuring?.abort();
    measuring = new AbortController();
    void lmsHeight(new URL(withOptions(pathOf(embed), options), ownRoot), measuring.signal).then((measured) => {
      height = measured;
      lms.show();
      lms.button.disabled = false;
    });
  };
  const offers = [...choice.children].map((optgroup) => [...optgroup.children]);
  const showGroup = (): void => {
    choice.replaceChildren(...(offers[group.selectedIndex] ?? []));
    choice.selectedIndex = 0;
    show();
  };
  group.addEventListener("change", showGroup);
  for (const field of [choice, first]) field?.addEventListener("change", show);
  // The buttons stay, because a click on one of them may be what has ended the typing of that address.
  addEventListener(ADDRESS_CHANGED, () => {
    for (const { button, show } of shown) if (!button.disabled) show();
  });
  // The preview comes from this site, whatever its public address is.
  document.head.append(script(new URL("embed.js", ownRoot).href));
  showGroup();
}

interface Snippet {
  button: HTMLButtonElement;
  code: HTMLElement;
  show: () => void;
}

// An address can't tell `?ref=mail` from `?week=12`, and a plain frame doesn't even see it. So each copy names the
// place of its answers.
function snippet(label: string, textFor: (place: string) => string, tools: Tools): Snippet {
  const code = Object.assign(document.createElement("pre"), { translate: false });
  let isCopied = false;
  const show = (): void => {
    code.textContent = textFor(Math.random().toString(36).slice(2, 8));
    button.textContent = label;
    isCopied = false;
  };
  const button = tools.copyButton(label, WORDS[tools.langOf(document.body)].copied, () => {
    if (isCopied) show();
    isCopied = true;
    return code.textContent;
  });
  return { button, code, show };
}

const pathOf = ({ lang, lesson, name }: Embed): string => (name ? `${lang}/embed/${lesson}/${name}/` : `${lang}/${lesson}/`);

function figureOf({ lesson, name, lang, options }: Embed, place: string): HTMLElement {
  const figure = document.createElement("fencelab-figure");
  for (const [key, value] of Object.entries({ lesson, name, lang, ...options, place })) {
    if (value !== "") figure.setAttribute(key, value);
  }
  return figure;
}

function forPage(embed: Embed, place: string): string {
  const loader = script(publicAddress("embed.js")).outerHTML.replace('async=""', "async");
  if (!embed.isScored) return `${loader}\n${figureOf(embed, "").outerHTML}`;
  return `${loader}
${figureOf(embed, place).outerHTML}
<script>
  document.querySelector('[place="${place}"]').addEventListener("score", (event) => {
    console.log(event.detail.score); // ${WORDS[embed.lang].useScore}
  });
</script>`;
}

function forLms(embed: Embed, place: string, height: number): string {
  const frame = document.createElement("iframe");
  frame.src = withOptions(publicAddress(pathOf(embed)), embed.isScored ? { ...embed.options, place } : embed.options);
  frame.title = embed.title;
  frame.allow = "clipboard-write";
  frame.width = "100%";
  frame.height = String(height);
  return frame.outerHTML;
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
