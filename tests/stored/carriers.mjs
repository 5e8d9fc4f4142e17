// The places that keep a student's answers to the lesson `01-first` of an author's site.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { imported } from "../../web/npm/tests/project.mjs";

const { unzipSync } = (await imported("fflate")).default;

const TYPES = { html: "text/html", js: "text/javascript", css: "text/css", wasm: "application/wasm" };
const FRAME = 'width="1000" height="850"';

/** Each host keeps the attempt in `localStorage.host`, and its last score in `localStorage.score`. */
const HOSTS = {
  "/frame": `<iframe ${FRAME} src="/en/01-first/"></iframe>`,
  "/splice": `<script>
    onmessage = ({ data: { subject, message_id, score, state }, source }) => {
      if (subject === "SPLICE.reportScoreAndState") Object.assign(localStorage, { score, host: JSON.stringify(state) });
      if (subject !== "SPLICE.getState") return;
      source.postMessage({ subject: "SPLICE.getState.response", message_id, state: localStorage.host }, "*");
    };
  </script><iframe ${FRAME} src="/en/01-first/"></iframe>`,
  "/scorm": `<script>
    const values = JSON.parse(localStorage.host ?? "{}");
    const commit = () => {
      Object.assign(localStorage, { score: values["cmi.core.score.raw"] / 100, host: JSON.stringify(values) });
      return "true";
    };
    API = {
      LMSInitialize: () => "true",
      LMSGetValue: (name) => values[name] ?? "",
      LMSSetValue: (name, value) => String(Reflect.set(values, name, value)),
      LMSCommit: commit,
      LMSFinish: () => "true",
    };
  </script><iframe ${FRAME} src="/package/index.html"></iframe>`,
};

/** Serves `published.site` at `http://localhost/`, with the hosts and the unpacked package beside it. */
export function serve(tab, published) {
  const packages = new Map();
  const fileOf = (path) => {
    const { site } = published;
    if (!path.startsWith("/package/")) return existsSync(join(site, path)) && readFileSync(join(site, path));
    if (!packages.has(site)) packages.set(site, unzipSync(readFileSync(join(site, "en/scorm/01-first.zip"))));
    return packages.get(site)[path.replace("/package/", "")];
  };
  return tab.route("http://localhost/**", (route) => {
    const path = new URL(route.request().url()).pathname.replace(/\/$/, "/index.html");
    if (HOSTS[path]) return route.fulfill({ contentType: TYPES.html, body: HOSTS[path] });
    const file = fileOf(path);
    const contentType = TYPES[path.split(".").at(-1)] ?? "text/plain";
    return route.fulfill(file ? { contentType, body: Buffer.from(file) } : { status: 404 });
  });
}

/** Opens the lesson on the site, or in a host. Returns what has its questions. */
export async function openLesson(tab, carrier) {
  await tab.goto(`http://localhost/${carrier === "site" ? "en/01-first/" : carrier}`);
  return carrier === "site" ? tab : tab.frameLocator("iframe");
}
