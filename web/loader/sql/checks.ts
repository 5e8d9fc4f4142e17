// Runs the checks that a challenge or "Check my SQL" asks for (web/playground/src/sql/).

import { Client } from "./client";
import type { Question, Reply } from "./sql-worker";

// The island has to end the client when it's destroyed.
export function offerChecks(root: HTMLElement, questionAbout: (script: string) => Question): Client {
  const client = new Client();
  root.addEventListener("fencelab-sql-check", ({ detail: { script, hear } }) => {
    client.ask(questionAbout(script), (reply) => hear(tagged(reply)));
  });
  // "Stop" and "Reset" are news, too.
  root.addEventListener("fencelab-sql-news", () => client.stop());
  root.addEventListener("input", () => void client.prepare());
  root.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
    if (key === "Enter" && (ctrlKey || metaKey)) root.querySelector<HTMLElement>("[name=check]")?.click();
  });
  return client;
}

// Names the variant of `Reply` in web/playground/src/sql/reply.rs.
function tagged(reply: Reply): unknown {
  if ("error" in reply) {
    console.error(reply.error);
    return "failed";
  }
  if ("diagnostics" in reply) return { unreadable: reply };
  return { checked: { report: reply, runnable: reply.runnable ?? "" } };
}
