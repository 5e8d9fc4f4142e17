// A web host that can go offline, publish a new version, and serve the site from a folder.
import { createHash } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

type Answer = { status: number; type: string; body: Buffer };

// What the site's own server has answered, by address. Every test's worker asks for the same hundreds of files.
const fetched = new Map<string, Promise<Answer>>();

async function download(address: string): Promise<Answer> {
  const answer = await fetch(address);
  return { status: answer.status, type: answer.headers.get("content-type") ?? "", body: Buffer.from(await answer.arrayBuffer()) };
}

export class Host {
  // The requested paths below the site's root, since the list was last cleared.
  readonly asked: string[] = [];
  #server: Server | undefined;
  #port = 0;
  // The page that differs in the new version, and the change.
  #changed: { path: string; from: string; to: string } | undefined;
  // The files that the new version no longer has.
  #dropped: RegExp | undefined;

  private constructor(
    readonly source: string,
    readonly folder: string,
  ) {}

  static async start(source: string, folder = "/"): Promise<Host> {
    const host = new Host(source, folder);
    await host.comeBack();
    return host;
  }

  get address(): string {
    return `http://127.0.0.1:${this.#port}${this.folder}`;
  }

  // Publishes a new version: this page has another text, and the dropped files are gone.
  publish(path: string, from: string, to: string, dropped?: RegExp): void {
    this.#changed = { path, from, to };
    this.#dropped = dropped;
  }

  async comeBack(): Promise<void> {
    const server = createServer((request, response) => void this.#answer(request, response));
    await new Promise<void>((resolve) => server.listen(this.#port, "127.0.0.1", resolve));
    this.#port = (server.address() as AddressInfo).port;
    this.#server = server;
  }

  async goAway(): Promise<void> {
    const gone = new Promise((resolve) => this.#server?.close(resolve));
    this.#server?.closeAllConnections();
    await gone;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? "/", "http://host");
    const path = pathname.startsWith(this.folder) ? pathname.slice(this.folder.length) : undefined;
    this.asked.push(path ?? `outside: ${pathname}`);
    const isThere = path !== undefined && !this.#dropped?.test(path);
    const { status, type, body } = isThere ? await this.#file(path) : { status: 404, type: "text/plain", body: Buffer.from("") };
    response.writeHead(status, { "content-type": type, "cache-control": "no-cache" }).end(body);
  }

  async #file(path: string): Promise<Answer> {
    const address = `${this.source}/${path}`;
    const coming = fetched.get(address) ?? download(address);
    fetched.set(address, coming);
    const answer = await coming;
    return { ...answer, body: await this.#newer(path, answer.body) };
  }

  // A new version differs in the page, and in the hash that the worker lists for it.
  async #newer(path: string, body: Buffer): Promise<Buffer> {
    const changed = this.#changed;
    if (!changed) return body;
    if (path === changed.path) {
      const text = body.toString();
      if (!text.includes(changed.from)) throw new Error(`${path} does not say “${changed.from}”`);
      return Buffer.from(text.replaceAll(changed.from, changed.to));
    }
    if (path !== "sw.js") return body;
    const { body: page } = await this.#file(changed.path);
    const listed = `"${changed.path}":"${createHash("sha256").update(page).digest("hex").slice(0, 16)}"`;
    const [list, ...program] = body.toString().split("\n");
    const all = list?.replace(new RegExp(`"${changed.path}":"[0-9a-f]{16}"`), listed) ?? "";
    if (!all.includes(listed)) throw new Error(`the worker does not list ${changed.path}`);
    const left = all.split(",").filter((it) => !this.#dropped?.test(it)).join(",");
    return Buffer.from([left, ...program].join("\n"));
  }
}
