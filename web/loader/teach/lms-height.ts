// How high a plain frame has to be to show its buttons on a phone. It's measured on an unseen copy of that frame.

// What an LMS's margins leave of a narrow phone.
const PHONE_WIDTH = 288;
// A phone has other fonts, and a frame may begin with a note.
const SPARE = { factor: 1.1, pixels: 80 };
// A whole lesson scrolls in its frame.
const LESSON_HEIGHT = 720;
// For a page that hasn't loaded.
const UNMEASURED_HEIGHT = 1_800;
// On a slow network, the page is measured as it is by then: its first picture is about as high as its island.
const SILENCE_MS = 15_000;
// An exercise draws its picture once it's shown.
const DRAWN_MS = 60;

export async function lmsHeight(address: URL, signal: AbortSignal): Promise<number> {
  const frame = document.createElement("iframe");
  frame.className = "measured";
  frame.width = String(PHONE_WIDTH);
  const eager = new URL(address);
  eager.searchParams.set("loading", "eager");
  frame.src = eager.href;

  const done = new AbortController();
  const end = (): void => {
    done.abort();
    frame.remove();
  };
  signal.addEventListener("abort", end);
  document.body.append(frame);
  try {
    await started(frame, done.signal);
    const body = frame.contentDocument?.body;
    if (!body?.querySelector("main")) return UNMEASURED_HEIGHT;
    if (!body.matches(".embed, .fitted")) return LESSON_HEIGHT;
    return Math.ceil((await highestScreen(body)) * SPARE.factor + SPARE.pixels);
  } finally {
    end();
  }
}

// A whole lesson needn't start all its islands for this.
function started(frame: HTMLIFrameElement, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const hear = ({ source, data }: MessageEvent): void => {
      if (source !== frame.contentWindow) return;
      const { subject, message_id, status } = Object(data);
      // With a host's empty state, the frame shows none of the instructor's own answers.
      if (subject === "SPLICE.getState") source?.postMessage({ subject: "SPLICE.getState.response", message_id });
      if (subject !== "fencelab.status") return;
      const isLesson = data.page === "whole" && !frame.contentDocument?.querySelector(".fl-self-test");
      if (status !== "loading" || isLesson) resolve();
    };
    addEventListener("message", hear, { signal });
    setTimeout(resolve, SILENCE_MS);
  });
}

// A quiz shows one question at a time.
async function highestScreen(body: HTMLElement): Promise<number> {
  const measure = async (): Promise<number> => {
    await new Promise((resolve) => setTimeout(resolve, DRAWN_MS));
    return body.getBoundingClientRect().height;
  };

  let highest = await measure();
  const questions = [...body.querySelectorAll(".fl-question")];
  for (const shown of questions.slice(1)) {
    for (const question of questions) question.classList.toggle("fl-other-question", question !== shown);
    highest = Math.max(highest, await measure());
  }
  return highest;
}
