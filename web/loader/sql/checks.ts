// Runs the checks that a challenge or "Check my SQL" asks for (web/playground/src/sql/).

import { Client } from "./client";
import type { Question } from "./sql-worker";
import { verdictOf } from "./verdict";

// The island has to end the client when it's destroyed.
export function offerChecks(root: HTMLElement, questionAbout: (script: string) => Question): Client {
  const client = new Client();
  root.addEventListener("fencelab-sql-check", ({ detail: { script, hear } }) => {
    const question = questionAbout(script);
    client.ask(question, (reply) => hear(verdictOf(reply, question.lang)));
  });
  // "Stop" and "Restart" are news, too.
  root.addEventListener("fencelab-sql-news", () => client.stop());
  root.addEventListener("input", () => void client.prepare());
  root.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
    if (key === "Enter" && (ctrlKey || metaKey)) root.querySelector<HTMLElement>("[name=check]")?.click();
  });
  return client;
}
