// A plugin for reveal.js: starts the blocks of its Markdown, and gives each figure the attribute `slide`.

import { leaveKeysToSlides, zoomToFit } from "../../../loader/page/slide";
import { make } from "../dom";
import { startCodeBlocks } from "./code-blocks";

const MOST_ZOOM = 1.4;
const LEAST_ZOOM = 0.6;

// What we use of https://revealjs.com/api/.
interface Deck {
  getConfig(): { markdown?: { extensions?: object[] } };
  configure(config: object): void;
  getRevealElement(): HTMLElement;
  on(event: "ready", listener: () => void): void;
  layout(): void;
}

export const reveal = {
  id: "fencelab",
  init(deck: Deck): void {
    const { markdown } = deck.getConfig();
    const extensions = [...(markdown?.extensions ?? []), { name: "code", renderer: keptBlock }];
    deck.configure({ markdown: { ...markdown, extensions } });
    deck.on("ready", () => void start(deck));
  },
};

// reveal.js would cut a block's first line at its first quote. Returning `false` leaves the block to reveal.js.
function keptBlock({ lang = "", text }: { lang?: string; text: string }): string | false {
  if (!/^(timeline|fencelab-quiz)(?![\w.-])/i.test(lang)) return false;
  // A timeline may be another tool's. A quiz's code would show its answers until it starts.
  const block = /^timeline/i.test(lang) ? make("pre", "", make("code", "nohighlight", text)) : make("pre");
  block.dataset["fencelabFence"] = lang;
  block.dataset["fencelabText"] = text;
  return block.outerHTML;
}

async function start(deck: Deck): Promise<void> {
  for (const element of await startCodeBlocks(deck.getRevealElement())) {
    // With this class, reveal.js gives it the height that the rest of its slide leaves.
    if (element.matches("section > :only-of-type")) element.classList.add("r-stretch");
    if (element.localName === "fencelab-timeline") element.setAttribute("slide", "");
    else putOnSlide(element);
  }
  deck.layout();
}

function putOnSlide(quiz: Element): void {
  const page = quiz.shadowRoot?.querySelector<HTMLElement>(".fl-page");
  if (!page) return;
  page.classList.add("fl-on-slide");
  leaveKeysToSlides(page);
  if (quiz.matches(".r-stretch")) shrinkToFit(quiz, page);
}

// A quiz grows with its feedback, and a presenter's remote control can't scroll. So the quiz shrinks, and scrolls only if
// it would get too small.
function shrinkToFit(quiz: Element, page: HTMLElement): void {
  quiz.setAttribute("style", "overflow-y: auto; margin-block: 0");
  page.style.zoom = "var(--zoom, 1)";

  const fits = (): boolean => quiz.scrollHeight <= quiz.clientHeight;
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => zoomToFit(page, MOST_ZOOM, LEAST_ZOOM, fits)));
  sizes.observe(quiz);
  sizes.observe(page);
}
