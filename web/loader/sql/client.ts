// The page's side of the SQL worker: one question at a time.

import type { Question, Reply } from "./sql-worker";

export class Client {
  // It stays between questions, because starting SQLite takes longer than most checks.
  #worker: Promise<Worker> | undefined;
  #hear: ((reply: Reply) => void) | undefined;

  get isBusy(): boolean {
    return this.#hear !== undefined;
  }

  // Starts to load SQLite, unless that has begun.
  prepare(): Promise<Worker> {
    if (this.#worker) return this.#worker;
    const starting = import("./sql-worker").then(({ start }) => start());
    this.#worker = starting;
    const pass = (reply: Reply): void => {
      if (this.#worker === starting) this.#pass(reply);
    };
    starting.then(
      (worker) => {
        worker.addEventListener("error", ({ message }) => pass({ error: message }));
        worker.addEventListener("message", ({ data }: MessageEvent<Reply>) => pass(data));
      },
      (error: unknown) => pass({ error: String(error) }),
    );
    return starting;
  }

  // An earlier question gets no reply.
  ask(question: Question, hear: (reply: Reply) => void): void {
    this.stop();
    this.#hear = hear;
    this.prepare().then((worker) => worker.postMessage(question), ignore);
  }

  // A check can't be interrupted, but its worker can be ended.
  stop(): void {
    if (this.isBusy) this.end();
  }

  end(): void {
    this.#worker?.then((worker) => worker.terminate(), ignore);
    this.#worker = undefined;
    this.#hear = undefined;
  }

  #pass(reply: Reply): void {
    const hear = this.#hear;
    this.#hear = undefined;
    if ("error" in reply) this.end();
    hear?.(reply);
  }
}

// `prepare` passes a failure to start on.
function ignore(): void {}
