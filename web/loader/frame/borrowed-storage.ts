// Gives a frame whose storage is blocked a part of its host's, through <fencelab-figure> (lent-storage.ts).

import type { Entry } from "../page/kept";
import { hasStorage, type StorageMessage } from "./lent-storage";
import { replaceStorage } from "./page-storage";
import { isInElement } from "./place";

// The element always answers, unless its page swallows messages.
const SILENCE_MS = 5_000;

export async function borrowStorageIfBlocked(): Promise<void> {
  if (!isInElement() || hasStorage()) return;
  const lent = await new Promise<Entry[] | undefined>((resolve) => {
    onEntries(resolve);
    setTimeout(resolve, SILENCE_MS);
    parent.postMessage({ subject: "fencelab.borrowStorage" }, "*");
  });
  if (lent) install(lent);
}

function onEntries(take: (entries: Entry[] | undefined) => void): void {
  addEventListener("message", ({ source, data }: MessageEvent<StorageMessage | null>) => {
    if (source === parent && data?.subject === "fencelab.storage") take(data.entries);
  });
}

function install(lent: Entry[]): void {
  const copy = new Map<string, string>();
  const apply = ([key, value]: Entry): void => {
    if (value === undefined) copy.delete(key);
    else copy.set(key, value);
  };
  const save = (entry: Entry): void => {
    apply(entry);
    parent.postMessage({ subject: "fencelab.save", entry }, "*");
  };

  for (const entry of lent) apply(entry);
  replaceStorage({
    get: (key) => copy.get(key),
    set: (key, value) => save([key, value]),
    delete: (key) => save([key, undefined]),
    keys: () => copy.keys(),
  });

  // Another frame or tab has changed these.
  onEntries((entries = []) => {
    const changed = entries.filter(([key, value]) => copy.get(key) !== value);
    for (const entry of changed) apply(entry);
    for (const [key, newValue = null] of changed) dispatchEvent(new StorageEvent("storage", { key, newValue }));
  });
}
