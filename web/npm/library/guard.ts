// Stands between the caller and a WebAssembly module, so that whatever goes wrong in there is the error of one call,
// and not the end of the package.
//
// A panic, or a trap such as running out of memory, leaves an instance that can't be trusted. The guard replaces that
// instance before the error reaches the caller, and the objects that lived in it are gone.
import type * as Machines from "fencelab/machines";
import { coded } from "./errors";

/** The script that wasm-bindgen has made for a module. Each of our modules has these exports. */
export type Glue = typeof Machines;

/** The codes of errors after which the module still works. */
const REFUSALS = new Set<unknown>(["bad-argument", "gone", "unreadable-timeline"]);

export class Guard {
  readonly glue: Glue;
  /** How often the instance was replaced. */
  generation = 0;

  #isLoaded = false;
  #bytes: (() => BufferSource) | undefined;
  /** How many calls are under way: a getter of an argument may call back. */
  #depth = 0;
  #isBroken = false;

  constructor(glue: Glue) {
    this.glue = glue;
  }

  get isBusy(): boolean {
    return this.#depth > 0;
  }

  /** Loads the module from these bytes when it's first used, so that importing the package costs little. */
  loadWhenUsed(bytes: () => BufferSource): void {
    this.#bytes = bytes;
  }

  /** Records that the user has loaded the module. */
  markLoaded(): void {
    this.#isLoaded = true;
  }

  /** Returns a function of the module, guarded. */
  wrap<Inputs extends unknown[], Output>(work: (...inputs: Inputs) => Output): typeof work {
    return (...inputs) => this.call(() => work(...inputs));
  }

  call<Output>(work: () => Output): Output {
    if (!this.#isLoaded) this.#load();
    this.#depth += 1;
    try {
      return work();
    } catch (error) {
      throw this.#errorForCaller(error);
    } finally {
      this.#depth -= 1;
      if (this.#isBroken && !this.isBusy) this.#replace();
    }
  }

  #errorForCaller(error: unknown): unknown {
    const { code, cause } = Object(error) as { code?: unknown; cause?: unknown };
    if (REFUSALS.has(code)) return error;
    if (code === "thrown-by-caller") return cause;

    this.#isBroken = true;
    if (code === "panic") return error;
    return coded("panic", `a bug in fencelab: ${error}. The next call works again`, { cause: error });
  }

  #load(): void {
    if (!this.#bytes) throw coded("not-loaded", "the module is not loaded: await init(…) first");
    try {
      this.glue.initSync({ module: this.#bytes() });
    } catch (error) {
      const fix =
        "with a content security policy, add 'wasm-unsafe-eval' to script-src; " +
        "where only compiled modules are allowed, give one to fencelab/slim";
      throw coded("not-loaded", `WebAssembly cannot be compiled here: ${fix} (${error})`, { cause: error });
    }
    this.#isLoaded = true;
  }

  #replace(): void {
    this.#isBroken = false;
    this.generation += 1;
    this.glue.recover();
    // The call after `recover` is made on the new instance.
    this.glue.start();
  }
}
