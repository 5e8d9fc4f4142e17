// Several tabs of one browser, in one process. Events between them wait until a test delivers them.
import { FakeBrowser, type PageOptions } from "./fake-browser";

type Listener = (event: object) => void;

export class FakeTab {
  readonly inbox: (() => void)[] = [];
  readonly #listeners: [type: string, listener: Listener][] = [];
  readonly #globals: Record<string, unknown> = {};
  #storage: PropertyDescriptor | undefined;

  constructor(
    private readonly tabs: FakeTabs,
    options: PageOptions,
  ) {
    tabs.browser.loadPage(options);
    this.#storage = Object.getOwnPropertyDescriptor(globalThis, "localStorage");
    const element = { setAttribute() {}, append() {} };
    const emit = (event: { type: string }): void => this.emit(event.type, event);
    this.define({
      document: { ...document, body: element, createElement: () => ({ ...element }), querySelectorAll: () => [] },
      location: { ...location, pathname: "/quiz", href: `https://school.example/quiz${options.search ?? ""}` },
      addEventListener: (type: string, listener: Listener) => this.#listeners.push([type, listener]),
      removeEventListener() {},
      dispatchEvent: emit,
      StorageEvent: function (this: object, type: string, fields: object) {
        Object.assign(this, { type }, fields);
      },
    });
  }

  define(globals: Record<string, unknown>): void {
    Object.assign(this.#globals, globals);
    Object.assign(globalThis, globals);
  }

  // Runs an action with this tab's globals, and waits for the promises that it has started.
  async run(action: () => void): Promise<void> {
    this.tabs.active = this;
    Object.assign(globalThis, this.#globals);
    Object.defineProperty(globalThis, "localStorage", this.#storage ?? {});
    action();
    await new Promise(setImmediate);
    this.#storage = Object.getOwnPropertyDescriptor(globalThis, "localStorage");
  }

  emit(type: string, fields: object = {}): void {
    let isStopped = false;
    const stopImmediatePropagation = (): void => {
      isStopped = true;
    };
    for (const [own, listener] of [...this.#listeners]) {
      if (own === type && !isStopped) listener({ ...fields, stopImmediatePropagation });
    }
  }
}

export class FakeTabs {
  readonly browser = new FakeBrowser();
  readonly open = new Set<FakeTab>();
  active: FakeTab | undefined;

  constructor() {
    this.browser.storage.watch((key, newValue) => this.toOthers((tab) => tab.emit("storage", { key, newValue })));
  }

  add(options: PageOptions): FakeTab {
    const tab = new FakeTab(this, options);
    this.open.add(tab);
    return tab;
  }

  toOthers(deliver: (tab: FakeTab) => void): void {
    for (const tab of this.open) if (tab !== this.active) tab.inbox.push(() => deliver(tab));
  }

  // Also delivers what the deliveries cause. Throws if that never ends.
  async deliverAll(): Promise<void> {
    for (let count = 0; count < 5_000; count += 1) {
      const tab = [...this.open].find(({ inbox }) => inbox.length > 0);
      const next = tab?.inbox.shift();
      if (!tab || !next) return;
      await tab.run(next);
    }
    throw new Error("the tabs never stop telling each other");
  }
}
