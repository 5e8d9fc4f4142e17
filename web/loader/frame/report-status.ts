// Tells <fencelab-figure> whether the page in its frame works, and takes its theme. This is part of the page's own script, so that it can
// report that another script didn't load.

import type { FencelabFailure } from "fencelab/element";
import { IS_EAGER, Island, islandsStarted } from "../islands/island";
import { hasStopped } from "../islands/stopped";
import type { Status } from "./status";

export interface StatusMessage {
  subject: "fencelab.status";
  status: Status;
  // A part is one figure, question or level. "none" stands in for a missing page.
  page: "part" | "whole" | "none";
  height: number | undefined;
  title: string;
}

const { body } = document;
const isPart = body.classList.contains("embed");

function send(status: Status): void {
  const page = body.classList.contains("choose") ? "none" : isPart ? "part" : "whole";
  // A frame that's out of view gets no resize notifications, and would change its height under the first click.
  const height =
    body.matches(".embed, .fitted") && status !== "loading"
      ? Math.ceil(body.getBoundingClientRect().height)
      : undefined;
  parent.postMessage(
    { subject: "fencelab.status", status, page, height, title: document.title } satisfies StatusMessage,
    "*",
  );
}

// `connected` resolves with whether the script that reports answers and scores has started.
export async function reportStatus(connected: Promise<boolean>): Promise<void> {
  addEventListener("message", takeTheme);
  send("loading");
  if (!(await connected)) return send(failure("cannot-load", "main > .fl-note-missing"));

  if (!IS_EAGER) await inView();
  await islandsStarted();
  // Only the page's margin may be in view.
  if (isPart) for (const element of body.querySelectorAll("main *")) if (element instanceof Island) void element.wake();

  const report = (): void => void islandsStarted().then(() => send(currentStatus()));
  for (const type of ["fencelab-awake", "fencelab-island-failed"]) addEventListener(type, report, { capture: true });
  report();
}

function takeTheme({ source, data }: MessageEvent): void {
  const { subject, theme } = Object(data);
  if (source !== parent || subject !== "fencelab.theme") return;
  if (theme === "light" || theme === "dark") document.documentElement.dataset["theme"] = theme;
}

function currentStatus(): Status {
  if (hasStopped()) return failure("stopped", ".fl-note-panic");
  if (body.querySelector("[data-own] > p")) return failure("not-found", "[data-own]");
  if (body.querySelector(".fl-note-mistakes")) return failure("mistakes", ".fl-note-mistakes");
  if (body.querySelector("[data-unloaded]")) return failure("cannot-load", "[data-unloaded] > .fl-note");
  return "ready";
}

// Its message is what the reader sees in that note.
function failure(reason: FencelabFailure["reason"], note: string): FencelabFailure {
  return { reason, message: body.querySelector(`${note} > p`)?.textContent ?? "" };
}

// Observers fire in creation order, so the islands in view are waking up by then.
function inView(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof IntersectionObserver !== "function") return resolve();
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(body);
  });
}
