// Exports from an island: a link, code for a post, the text, the picture, the trace.

import type { State } from "../link/codec";
import { copy, copyLink, lab } from "../link/copy-link";
import type { Write } from "../page/copy";
import type { Lang, Tools } from "../page/notes";
import { save } from "../page/save";
import { frameHeight } from "./frame-height";
import { TooLarge, drawn, runningLab, standAlone } from "./picture";
import { elementHtml, frameHtml, markdownBlock } from "./snippets";

type Snippet = "iframe" | "markdown" | "html";
type FileFormat = keyof typeof ENDINGS;

export interface ExportRequest extends State {
  format: "link" | Snippet | FileFormat;
  name: string;
  // The timeline in the picture, which for a program is one run; missing if the text can't be parsed.
  figure?: string;
  // The events, one per line; missing if the text can't be parsed.
  trace?: string;
}

type Said = "working" | "saved" | "failed" | "unreadable" | "huge" | "noFrame" | "copied" | "byHand" | "label";
const WORDS: Record<Lang, Record<Said, string>> = {
  zh: {
    working: "正在准备……",
    saved: "已交给浏览器保存：",
    failed: "没有成功，请再试一次。",
    unreadable: "文本有语法错误，改正后才能导出图和事件。",
    huge: "没有存成：图太大，浏览器画不出PNG。可以存成SVG。",
    noFrame: "这条时间线没法放进iframe：文本太长，或者本课没有公开网址。可以改存图片。",
    copied: "代码已复制，粘贴到你的文章里就行。",
    byHand: "这里不能自动复制，请从框里复制：",
    label: "要复制的代码",
  },
  en: {
    working: "One moment …",
    saved: "Handed to the browser to save:",
    failed: "That did not work. Please try again.",
    unreadable: "The text has an error. Fix it first, then you can save the picture and the trace.",
    huge: "Nothing was saved: the picture is too large for a PNG. Save it as SVG instead.",
    noFrame: "There's no iframe for this timeline: its text is too long, or this lesson has no public address. Save a picture instead.",
    copied: "The code is copied. Paste it into your post.",
    byHand: "This can't be copied automatically. Copy it from this field:",
    label: "Code to copy",
  },
};

// Runs an export, and shows the result next to the buttons. A link goes to `write`.
export async function handleExport(request: ExportRequest, root: HTMLElement, place: HTMLElement, tools: Tools, write?: Write): Promise<void> {
  const words = WORDS[tools.langOf(root)];
  const say = (text: string): void => place.replaceChildren(text);
  const { format, figure } = request;
  if (format === "link") {
    await copyLink({ name: request.name, state: request }, root, place, tools.langOf(root), write);
    return;
  }
  if (format === "iframe" || format === "markdown" || format === "html") {
    const code = figure === undefined ? undefined : await snippet(format, figure, request, tools.langOf(root));
    if (code === undefined) say(figure === undefined ? words.unreadable : words.noFrame);
    else await copy(code, "textarea", place, words, write);
    return;
  }
  say(words.working);
  try {
    const file = await make(request, root, tools);
    if (file === undefined) {
      say(words.unreadable);
      return;
    }
    const name = `${request.name.replace(/[^\p{L}\p{N}_-]+/gu, "-")}.${ENDINGS[format]}`;
    save(file, name);
    say(`${words.saved} ${name}`);
  } catch (error) {
    console.error(error);
    say(error instanceof TooLarge ? words.huge : words.failed);
  }
}

// Only a frame can try every order of its text, so only a frame needs the assumptions.
async function snippet(format: Snippet, text: string, { assumptions }: State, lang: Lang): Promise<string | undefined> {
  if (format === "markdown") return markdownBlock(text);
  if (format === "html") return elementHtml(text, lang);
  const page = lab()?.page;
  const state = assumptions ? { text, assumptions } : { text };
  return page && frameHtml(state, new URL("../embed/", page), await frameHeight(text, lang));
}

// By then, the picture has been redrawn.
const DRAWN_MS = 100;

const ENDINGS = { tl: "tl", svg: "svg", png: "png", trace: "txt", json: "json" } as const;

// Returns `undefined` if the text has errors.
async function make(request: ExportRequest, root: HTMLElement, tools: Tools): Promise<Blob | undefined> {
  const text = (type: string, content: string): Blob => new Blob([content], { type: `${type};charset=utf-8` });
  if (request.format === "tl") return text("text/plain", request.text);
  // If the text has errors, the island still shows the last good picture, which isn't a picture of
  // this text.
  const svg = root.querySelector<SVGSVGElement>(".fl-live-part .fl-svg:not(.fl-old)");
  if (!svg) return undefined;
  const title = root.querySelector("[data-outcome]")?.textContent ?? request.name;
  switch (request.format) {
    case "trace":
      return request.trace === undefined ? undefined : text("text/plain", request.trace);
    case "json":
      return text("application/json", await run(request.text));
    default:
      return whole(root, tools, async () => (request.format === "png" ? drawn(svg, title) : text("image/svg+xml", await standAlone(svg, title))));
  }
}

// Runs `use` while the whole picture is drawn, and not only the part in view.
async function whole<T>(root: HTMLElement, tools: Tools, use: () => Promise<T>): Promise<T> {
  tools.showAll(root, true);
  try {
    await new Promise((go) => setTimeout(go, DRAWN_MS));
    return await use();
  } finally {
    tools.showAll(root, false);
  }
}

// The run as the npm package returns it, made by the same code, with tokens as decimal strings.
async function run(text: string): Promise<string> {
  const lab = await runningLab();
  const withDecimalTokens = (_: string, value: unknown): unknown => (typeof value === "bigint" ? String(value) : value);
  return `${JSON.stringify(lab.run(text), withDecimalTokens, 2)}\n`;
}
