// Service worker: caches the site, so that it opens offline after the first visit, and at once on a slow network.
//
// Pages come from the cache first, not from the network: readers on a slow connection don't wait, and all pages
// are from one version, the one listed in this file. Each version has its own copy of this file. The browser
// checks for a new one at each visit; it takes over once no page of the old version is open, or when a reader
// asks for it. Scripts and modules have their hash in their name, so a page never gets those of another version.

export {};
declare const self: ServiceWorkerGlobalScope;

interface Site {
  // Each path below the site's root (a folder stands for its page), with the start of its SHA-256 in hex.
  files: Record<string, string>;
  langs: string[];
}

// `cargo xtask build` puts this in front of the file.
declare const SITE: Site;

const files = new Map(Object.entries(SITE.files));
const { scope } = self.registration;
// The scope keeps apart several sites in folders of the same host.
const NAME = `fencelab ${scope}`;

// Cached for everybody: the entry pages, and the pages shown if something is missing or offline.
const DOORS = ["", ...SITE.langs.map((lang) => `${lang}/`), "404.html", "offline/"];

// The number of parallel downloads. It leaves bandwidth for whatever the reader does meanwhile.
const LANES = 4;

// The cache key: address and content hash. So versions never mix, unchanged files aren't downloaded again, and an
// interrupted download continues where it stopped.
const keyOf = (path: string): string => `${scope}${path}?${files.get(path)}`;

function pathOf(url: string): string | undefined {
  const { origin, pathname } = new URL(url);
  const address = origin + pathname;
  return address.startsWith(scope) ? address.slice(scope.length).replace(/(^|\/)index\.html$/, "$1") : undefined;
}

function langOf(path: string | undefined): string | undefined {
  return SITE.langs.find((lang) => path?.startsWith(`${lang}/`));
}

// Everything to cache in advance for a language: all its pages, with their assets. SQLite is cached once it has been used.
function ahead(lang: string): string[] {
  const isAsset = (path: string): boolean => path.startsWith("assets/") && !path.startsWith("assets/sql");
  const isNeeded = (path: string): boolean => isAsset(path) || DOORS.includes(path) || langOf(path) === lang;
  return [...files.keys()].filter(isNeeded);
}

async function keep(path: string, response: Response): Promise<void> {
  const body = await response.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", body));
  const hash = [...digest].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  const wanted = files.get(path);
  if (!response.ok || !wanted || !hash.startsWith(wanted)) throw new Error(`${path} is not of this version`);
  // After it is unregistered, a worker still serves the open pages, but must not cache anything.
  if (!(await caches.has(NAME))) return;
  // The cached body is decoded, so the headers about its transfer no longer apply.
  const headers = new Headers(response.headers);
  for (const name of ["content-encoding", "content-length", "vary"]) headers.delete(name);
  const cache = await caches.open(NAME);
  await cache.put(keyOf(path), new Response(body, { headers }));
}

// Downloads all files that aren't cached yet.
async function keepAll(paths: string[]): Promise<void> {
  const cache = await caches.open(NAME);
  const there = new Set((await cache.keys()).map((request) => request.url));
  const missing = paths.filter((path) => !there.has(keyOf(path)));
  const lane = async (): Promise<void> => {
    for (let path = missing.shift(); path !== undefined; path = missing.shift()) {
      // Asset names contain a hash, so the HTTP cache is safe for them; a page in it may be outdated.
      const isNamed = path.startsWith("assets/");
      await keep(path, await fetch(scope + path, isNamed ? {} : { cache: "no-cache" }));
    }
  };
  await Promise.all(Array.from({ length: LANES }, lane));
}

const pages = (): Promise<readonly WindowClient[]> => self.clients.matchAll({ type: "window", includeUncontrolled: true });

// Whether the reader has asked to save data. Then only the entry pages and visited pages are cached.
function isSparing(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  return connection?.saveData ?? false;
}

async function install(): Promise<void> {
  const open = (await pages()).map((page) => pathOf(page.url) ?? "");
  if (isSparing()) return keepAll([...DOORS, ...open].filter((path) => files.has(path)));
  const langs = new Set(open.map(langOf).filter((lang) => lang !== undefined));
  if (langs.size === 0) langs.add(navigator.language.startsWith("zh") ? "zh" : "en");
  return keepAll([...new Set([...langs].flatMap(ahead))]);
}

async function activate(): Promise<void> {
  // Pages of the old version may still need its files, so keep them until the next version if others are open.
  if ((await pages()).length <= 1) {
    const cache = await caches.open(NAME);
    const own = new Set([...files.keys()].map(keyOf));
    const old = (await cache.keys()).filter((request) => !own.has(request.url));
    await Promise.all(old.map((request) => cache.delete(request)));
  }
  await self.clients.claim();
}

// Storage may be blocked or full: then everything comes from the network, as if there were no worker.
async function kept(key: string, options?: CacheQueryOptions): Promise<Response | undefined> {
  try {
    return await caches.match(key, { ...options, cacheName: NAME });
  } catch {
    return undefined;
  }
}

async function answer(event: FetchEvent, path: string): Promise<Response> {
  const there = await kept(keyOf(path));
  if (there) return there;
  try {
    const response = await fetch(event.request);
    event.waitUntil(keep(path, response.clone()).catch(() => undefined));
    return response;
  } catch (error) {
    const isPage = event.request.mode === "navigate" && (await kept(keyOf("offline/"))) !== undefined;
    if (isPage) return Response.redirect(`${scope}offline/`);
    throw error;
  }
}

// An unlisted script belongs to a page of an older version that is still open.
async function answerOlder(request: Request): Promise<Response> {
  return (await kept(request.url, { ignoreSearch: true })) ?? fetch(request);
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));

self.addEventListener("fetch", (event) => {
  const { request } = event;
  const path = request.method === "GET" ? pathOf(request.url) : undefined;
  if (path === undefined) return;
  if (files.has(path)) event.respondWith(answer(event, path));
  // Relative links need the trailing slash of a folder.
  else if (files.has(`${path}/`)) event.respondWith(Response.redirect(`${scope}${path}/`));
  else if (path.startsWith("assets/")) event.respondWith(answerOlder(request));
});

// Whether the host no longer has this file: the site has moved, or was built without a worker.
async function isGone(): Promise<boolean> {
  try {
    const { status } = await fetch(self.location.href, { method: "HEAD", cache: "no-store" });
    return status === 404 || status === 410;
  } catch {
    return false;
  }
}

// Called once a page is idle: downloads the rest of its language. If the site is gone, it deletes the cache and
// unregisters the worker, and the next page comes from the network.
const whole = new Set<string>();
async function keepLang(lang: string): Promise<void> {
  if (await isGone()) {
    await self.registration.unregister();
    await caches.delete(NAME);
    return;
  }
  if (whole.has(lang) || isSparing()) return;
  whole.add(lang);
  await keepAll(ahead(lang)).catch(() => whole.delete(lang));
}

self.addEventListener("message", (event) => {
  // The reader wants the new version.
  if (event.data === "take-over") event.waitUntil(self.skipWaiting());
  const lang = String(event.data?.keep);
  if (SITE.langs.includes(lang)) event.waitUntil(keepLang(lang));
});
