// An LMS with a server and a network that can fail. Its SCORM interface has the habits of Moodle's
// (mod/scorm/datamodels/scorm_12.js and mod/scorm/request.js).
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { expect, type FrameLocator, type Page } from "@playwright/test";
import { test as base } from "./fixtures";
import { type Files, typeOf } from "./scorm-package";

export type Values = Record<string, string>;
export type Network = "up" | "down" | "drops commits" | "refuses commits";

// Runs in the LMS's page.
function offerApi(stored: Values, commitUrl: string): void {
  const values: Record<string, string | number> = { "cmi.core.lesson_status": "not attempted", ...stored };
  let sent = { ...values };
  let isOpen = false;
  const commit = (more: object = {}): string => {
    // Only what changed is sent, and it counts as sent whatever becomes of the request.
    const changed = Object.entries(values).filter(
      ([name, value]) => sent[name] !== value && name !== "cmi.core.session_time",
    );
    sent = { ...values };
    const body = new URLSearchParams([...changed, ...Object.entries(more)].map((pair) => pair.map(String)));
    try {
      const request = new XMLHttpRequest();
      request.open("POST", commitUrl, false);
      request.send(body);
      return String(request.status === 200);
    } catch {
      // There's no network, or the page is closing. A beacon is "true" once it's queued.
      return String(navigator.sendBeacon(commitUrl, body));
    }
  };
  const API = {
    LMSInitialize: () => {
      isOpen = true;
      return "true";
    },
    LMSGetValue: (name: string) => (isOpen ? (values[name] ?? "") : ""),
    // It takes values in a review, too.
    LMSSetValue: (name: string, value: string) => {
      if (isOpen) values[name] = name.includes(".score.") ? Number(value) : value;
      return String(isOpen);
    },
    LMSCommit: () => (isOpen ? commit() : "false"),
    LMSFinish: () => {
      isOpen = false;
      if (values["cmi.core.lesson_status"] === "not attempted") values["cmi.core.lesson_status"] = "completed";
      const time = values["cmi.core.session_time"];
      return commit(time ? { "cmi.core.total_time": time } : {});
    },
  };
  Object.assign(window, { API });
}

export class TestLms {
  files: Files = {};
  network: Network = "up";
  // What the server has stored, by student.
  readonly records: Record<string, Values> = {};
  // The commits that it dropped or refused.
  readonly lost: Values[] = [];
  // What the package asked for and doesn't have.
  readonly missing: string[] = [];
  readonly server = createServer((request, response) =>
    this.#answer(request, response).catch(() => response.destroy()),
  );

  // Opens the lesson, and waits for its questions.
  async launch(page: Page, student = "ada", mode = "normal"): Promise<FrameLocator> {
    await page.goto(
      `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/player?student=${student}&mode=${mode}`,
    );
    const frame = page.frameLocator("iframe");
    // Without scrolling: they have to be there before the network goes.
    await expect(frame.locator("fencelab-quiz").last()).toHaveAttribute("data-awake");
    await expect(frame.locator("fencelab-quiz:not([data-awake])")).toHaveCount(0);
    return frame;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { pathname, searchParams } = new URL(request.url ?? "/", "http://lms");
    const student = searchParams.get("student") ?? "";
    if (this.network === "down") return response.destroy();
    if (pathname === "/commit") {
      const values = Object.fromEntries(new URLSearchParams(await text(request)));
      if (this.network !== "up") this.lost.push(values);
      if (this.network === "drops commits") return response.destroy();
      if (this.network === "refuses commits") return response.writeHead(503).end();
      this.records[student] = { ...this.records[student], ...values };
      return response.end();
    }
    if (pathname === "/player") {
      return response
        .writeHead(200, { "content-type": "text/html" })
        .end(this.#player(student, searchParams.get("mode") ?? ""));
    }
    const file = this.files[pathname.replace("/package/", "")];
    if (file) return response.writeHead(200, { "content-type": typeOf(pathname) }).end(file);
    this.missing.push(pathname);
    return response.writeHead(404).end();
  }

  #player(student: string, mode: string): string {
    const credit = mode === "normal" ? "credit" : "no-credit";
    const stored = {
      ...this.records[student],
      "cmi.core.student_id": student,
      "cmi.core.lesson_mode": mode,
      "cmi.core.credit": credit,
    };
    return `<!doctype html><link rel="icon" href="data:,">
      <script>(${offerApi})(${JSON.stringify(stored)}, "/commit?student=${student}")</script>
      <iframe style="position: fixed; inset: 0; width: 100%; height: 100%; border: 0" src="package/index.html"></iframe>`;
  }
}

export const test = base.extend<{ lms: TestLms }>({
  lms: async ({ context }, use) => {
    const lms = new TestLms();
    await new Promise<void>((resolve) => lms.server.listen(0, "127.0.0.1", resolve));
    await use(lms);
    // An open lesson would go on sending.
    await Promise.all(context.pages().map((page) => page.goto("about:blank")));
    lms.server.closeAllConnections();
    lms.server.close();
    expect(lms.missing, "files that aren't in the package").toEqual([]);
  },
});
