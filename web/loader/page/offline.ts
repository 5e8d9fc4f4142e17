// Stores the site for reading offline, and tells the reader when a newer version is ready.

import type { Lang, Tools } from "./notes";

const WORDS: Record<Lang, { ready: string; load: string; later: string }> = {
  zh: { ready: "网站有新版本。", load: "更新", later: "以后再说" },
  en: { ready: "There's a new version of this site.", load: "Load it", later: "Later" },
};

// If service workers are blocked, nothing changes: the site comes from the network.
export async function start(tools: Tools): Promise<void> {
  try {
    const { serviceWorker } = navigator;
    const registration = await serviceWorker.register(new URL("../sw.js", import.meta.url), { updateViaCache: "none" });
    watch(registration, tools);
    const { active } = await serviceWorker.ready;
    active?.postMessage({ keep: tools.langOf(document.body) });
  } catch {}
}

function watch(registration: ServiceWorkerRegistration, tools: Tools): void {
  let said: ServiceWorker | undefined;
  const look = (): void => {
    const { active, waiting } = registration;
    // The very first version doesn't replace another one, so there's nothing to say.
    if (!active || !waiting || waiting === said) return;
    said = waiting;
    say(registration, tools);
  };
  const follow = (): void => registration.installing?.addEventListener("statechange", look);
  registration.addEventListener("updatefound", follow);
  follow();
  look();
}

function say(registration: ServiceWorkerRegistration, tools: Tools): void {
  const lang = tools.langOf(document.body);
  const words = WORDS[lang];
  document.querySelector(".fl-note-version")?.remove();
  const bar = tools.notice(lang, "version", "");
  document.body.append(bar);
  const load = tools.button(words.load, () => takeOver(registration));
  const later = tools.button(words.later, () => bar.remove());
  // Screen readers only announce what is added to a region that they already know.
  setTimeout(() => {
    bar.firstElementChild?.append(words.ready);
    bar.append(load, later);
  }, 100);
}

// Reloads this page only; others continue with the version they have.
function takeOver({ waiting }: ServiceWorkerRegistration): void {
  const open = (): void => location.reload();
  // Another page may have activated it already.
  if (!waiting) return open();
  waiting.addEventListener("statechange", () => {
    if (waiting.state === "activated") open();
  });
  waiting.postMessage("take-over");
}
