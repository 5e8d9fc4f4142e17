// What a self-test needs from its page: early taps, sharing and printing (web/playground/src/islands/quiz/modes/self_test/).

import { type Lang, langOf } from "../page/notes";
import { styled } from "../page/styled";
import { focusOn } from "../page/view";

const WORDS = {
  zh: { copied: "链接已复制，里面没有你的答案。", copyThis: "请复制这个链接：", loading: "加载中…" },
  en: { copied: "The link is copied. Your answers aren't in it.", copyThis: "Copy this link: ", loading: "Loading…" },
} satisfies Record<Lang, object>;

export function followSelfTest(isGuest: boolean): void {
  const first = document.querySelector<HTMLElement>(".fl-self-test .fl-question");
  if (!first) return;
  keepEarlyTaps(first);
  // A student whose answers are scored shouldn't find the key in the print preview.
  if (isGuest) document.querySelector(".answer-key")?.remove();
  else hideIfAnswered(first);

  addEventListener("click", ({ target }) => {
    const button = target instanceof Element && target.closest<HTMLButtonElement>(".fl-result-buttons > [name=share]");
    if (button) void share(button);
  });
  // The page for instructors links here. The address that they pass on shouldn't print.
  if (location.hash === "#Print" && !isGuest) {
    history.replaceState(null, "", location.pathname);
    void styled().then(() => print());
  }
}

// A reader who comes back shouldn't start on the first question again while the quiz wakes up.
function hideIfAnswered(early: HTMLElement): void {
  const lesson = early.closest<HTMLElement>("[data-lesson]")?.dataset["lesson"];
  // The reader's attempt may have begun with another question. No question's id begins with a dot.
  const prefix = `fencelab:1:${lesson}:quiz:`;
  const isAnswer = (key: string): boolean => key.startsWith(prefix) && !key.startsWith(`${prefix}.`);
  try {
    early.toggleAttribute("data-answered", Object.keys(localStorage).some(isAnswer));
  } catch {
    // Storage is blocked, so the test starts from the beginning.
  }
}

// On a slow connection, a reader answers the first question before the quiz is awake. The quiz then gets the same taps.
function keepEarlyTaps(early: HTMLElement): void {
  const buttons = [...early.querySelectorAll("button")];
  const chosen = (): HTMLInputElement[] => [...early.querySelectorAll<HTMLInputElement>("input:checked")];
  const enableButtons = (): void => {
    for (const button of buttons) button.disabled = button.name === "next" && chosen().length === 0;
  };
  enableButtons();
  early.addEventListener("change", enableButtons);

  let pressed: string | undefined;
  for (const button of buttons) {
    button.addEventListener("click", (event) => {
      event.preventDefault();
      pressed = button.name;
      button.textContent = WORDS[langOf(button)].loading;
    });
  }

  const island = early.closest("fencelab-quiz");
  const repeat = async (): Promise<void> => {
    // A reader who has come back may be at another question.
    const live = island?.querySelector(`[data-item="${early.dataset["item"]}"]:not(.fl-other-question)`);
    if (!live) return;
    for (const { value } of chosen()) {
      const option = [...live.querySelectorAll("input")].find((input) => input.value === value);
      option?.click();
      focusOn(option);
      // The quiz takes the next tap, and enables its button, when it has drawn that choice.
      await new Promise((resolve) => setTimeout(resolve));
    }
    if (pressed) live.querySelector<HTMLElement>(`button[name=${pressed}]`)?.click();
  };
  island?.addEventListener("fencelab-awake", () => void repeat(), { once: true });
}

// Copying works in more places than the phone's own sheet, which WeChat and frames don't have.
async function share(button: HTMLButtonElement): Promise<void> {
  const words = WORDS[langOf(button)];
  const status = document.querySelector(".fl-shared");
  try {
    await navigator.clipboard.writeText(button.value);
    status?.replaceChildren(words.copied);
  } catch {
    status?.replaceChildren(words.copyThis, button.value);
  }
}
