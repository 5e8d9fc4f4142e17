// The page "Check my SQL". web/site/src/render/check_sql.rs has its controls.

import { copy } from "../link/copy-link";
import { type Content, make, marked } from "../page/dom";
import type { Lang, Tools } from "../page/notes";
import { showExample } from "./answer";
import { Client } from "./client";
import { type Draft, fromHash, isLink, keep, kept, toHash } from "./draft";
import type { Reply } from "./sql-worker";
import { type Remark, verdictOf } from "./verdict";

const WORDS = {
  zh: {
    checking: "正在尝试所有顺序……",
    outdated: "下面是修改之前的结果：",
    stop: "停止",
    stopped: "已停止，没有结论。",
    showLine: (line: number): string => `跳到第${line}行`,
    damaged: "链接不完整或被改过，没有打开。",
    fromLink: "这是链接里的脚本，你自己的草稿还在。",
    backToOwn: "回到我的草稿",
    notKept: "这个浏览器存不了草稿。要保留它，请复制链接。",
    copy: { copied: "链接已复制。", byHand: "这里不能自动复制，请从框里复制：", label: "链接" },
  },
  en: {
    checking: "Trying every order…",
    outdated: "From before your change:",
    stop: "Stop",
    stopped: "Stopped, so there's no verdict.",
    showLine: (line: number): string => `Go to line ${line}`,
    damaged: "The link is incomplete or was changed, so it wasn't opened.",
    fromLink: "This script is from a link. Your own draft is still there.",
    backToOwn: "Back to my draft",
    notKept: "This browser can't store your draft. To keep it, copy the link.",
    copy: { copied: "The link is copied.", byHand: "The link can't be copied automatically. Copy it from this field:", label: "Link" },
  },
};

export function open(root: HTMLElement, tools: Tools): void {
  new CheckSql(root, tools).start();
}

function headline(answer: string, sentence: string): HTMLElement {
  const paragraph = make("p", "fl-tried", ...marked(sentence));
  paragraph.dataset["answer"] = answer;
  return paragraph;
}

class CheckSql {
  readonly #client = new Client();
  readonly #lang: Lang;
  readonly #text: HTMLTextAreaElement;
  readonly #faults: HTMLInputElement;
  readonly #shortPauses: HTMLInputElement;
  readonly #checkButton: HTMLElement;
  readonly #aboutLink: HTMLElement;
  readonly #said: HTMLElement;
  readonly #verdict: HTMLElement;
  readonly #details: HTMLElement;

  constructor(
    private readonly root: HTMLElement,
    private readonly tools: Tools,
  ) {
    this.#lang = tools.langOf(root);
    this.#text = this.#find("textarea");
    this.#faults = this.#find("[name=faults]");
    this.#shortPauses = this.#find("[name=short-pauses]");
    this.#checkButton = this.#find("[name=check]");
    this.#aboutLink = this.#find(".sql-link");
    this.#said = this.#find(".sql-said");
    this.#verdict = this.#find(".sql-verdict");
    this.#details = this.#find(".sql-details");
  }

  start(): void {
    this.#checkButton.addEventListener("click", () => this.#check());
    this.#find("[name=link]").addEventListener("click", () => {
      void copy(new URL(toHash(this.#draft()), location.href).href, "input", this.#said, WORDS[this.#lang].copy);
    });
    this.#text.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
      if (key === "Enter" && (ctrlKey || metaKey)) this.#check();
    });
    for (const control of [this.#text, this.#faults, this.#shortPauses]) control.addEventListener("input", () => this.#noteEdit());
    addEventListener("hashchange", () => this.#followAddress());
    this.#find<HTMLFieldSetElement>("fieldset").disabled = false;
    this.#followAddress();
  }

  #find<T extends HTMLElement>(selector: string): T {
    const found = this.root.querySelector<T>(selector);
    if (!found) throw new Error(`the page has no ${selector}`);
    return found;
  }

  #draft(): Draft {
    return { text: this.#text.value, faults: Number(this.#faults.checked), shortPauses: this.#shortPauses.checked };
  }

  #show(draft: Draft | undefined): void {
    if (!draft) return;
    this.#text.value = draft.text;
    this.#faults.checked = draft.faults > 0;
    this.#shortPauses.checked = draft.shortPauses;
  }

  // Shows a link's script or, without one, the reader's own.
  #followAddress(): void {
    const words = WORDS[this.#lang];
    const own = kept();
    const linked = fromHash(location.hash);
    const back = this.tools.button(words.backToOwn, () => {
      history.pushState(null, "", location.pathname);
      this.#followAddress();
      this.#text.focus();
    });
    const problem = isLink(location.hash) && !linked ? words.damaged : "";
    this.#aboutLink.replaceChildren(...(linked && own ? [words.fromLink, " ", back] : [problem]));
    this.#show(linked ?? own);
    this.#withdrawVerdict();
    if (linked) this.#check();
  }

  #noteEdit(): void {
    this.#withdrawVerdict();
    void this.#client.prepare();
    this.#said.replaceChildren(keep(this.#draft()) ? "" : WORDS[this.#lang].notKept);
  }

  // A verdict about another text must not stay beside this one. Its example does, since it helps with the fix.
  #withdrawVerdict(): void {
    this.#client.stop();
    this.#verdict.replaceChildren();
    if (this.#details.querySelector("table")) this.#details.dataset["outdated"] = WORDS[this.#lang].outdated;
    else this.#details.replaceChildren();
  }

  #check(): void {
    const words = WORDS[this.#lang];
    const { text, faults, shortPauses } = this.#draft();
    const stop = this.tools.button(words.stop, () => {
      this.#client.stop();
      this.#tell("stopped", words.stopped);
      this.#checkButton.focus();
    });
    this.#tell("checking", words.checking, make("p", "", stop));
    this.#client.ask({ exercise: text, faults: faults > 0 ? ["crash", "reply-lost"] : [], shortPauses, lang: this.#lang }, (reply) => {
      const hadFocus = document.activeElement === stop;
      this.#hear(reply);
      if (hadFocus) this.#checkButton.focus();
    });
  }

  #hear(reply: Reply): void {
    const verdict = verdictOf(reply, this.#lang);
    const { answer, says, later, rules, example } = verdict;
    const details = this.#wayOut(verdict);
    for (const mistake of later) details.push(headline(answer, mistake.says), ...this.#wayOut(mistake));
    if (example) details.push(...showExample(example, this.#lang));
    if (rules) details.push(make("p", "sql-rules", rules));
    this.#tell(answer, says, ...details);
  }

  #wayOut({ help, line }: Remark): Content {
    const parts: Content = [];
    if (help) parts.push(make("p", "", ...marked(help)));
    if (line !== null) parts.push(this.#wayTo(line));
    return parts;
  }

  #tell(answer: string, sentence: string, ...details: Content): void {
    const said = headline(answer, sentence);
    this.#verdict.replaceChildren(said);
    this.#details.replaceChildren(...details);
    delete this.#details.dataset["outdated"];
    said.scrollIntoView({ block: "nearest" });
  }

  // A button that selects this line, which counts from 0.
  #wayTo(line: number): HTMLElement {
    const select = (): void => {
      const lines = this.#text.value.split("\n");
      const start = lines.slice(0, line).reduce((sum, earlier) => sum + earlier.length + 1, 0);
      // Browsers scroll to a caret when its field gets the focus, but not to a selection.
      this.#text.setSelectionRange(start, start);
      this.#text.focus();
      this.#text.setSelectionRange(start, start + (lines[line]?.length ?? 0));
    };
    return make("p", "", this.tools.button(WORDS[this.#lang].showLine(line + 1), select));
  }
}
