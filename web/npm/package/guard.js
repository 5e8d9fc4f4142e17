// Stands between the caller and the WebAssembly module, so that whatever goes wrong in there is the
// error of one call and not the end of the package.
//
// A panic, or a trap such as running out of memory, leaves an instance that cannot be trusted: it is
// replaced by a new one before the error reaches the caller. Objects that live in the old one are
// gone; the code around the module would go on using their addresses.
import { initSync, recover, start } from "./fencelab.js";

let loaded = false;

/** To be called once the module is there. */
export const moduleIsLoaded = () => {
  loaded = true;
};

/** Gives the bytes of the module, unless the caller loads it. */
let bytes;

/** Loads the module from these bytes when it is first used, so that importing the package costs little. */
export const loadWhenUsed = (from) => {
  bytes = from;
};

const load = () => {
  if (!bytes) throw coded("not-loaded", "the module is not loaded: await init(…) first");
  try {
    initSync({ module: bytes() });
  } catch (error) {
    const fix =
      "with a content security policy, add 'wasm-unsafe-eval' to script-src; " +
      "where only compiled modules are allowed, give one to fencelab/slim";
    throw coded("not-loaded", `WebAssembly cannot be compiled here: ${fix} (${error})`, error);
  }
  loaded = true;
};

/** How often the instance was replaced. */
let replaced = 0;

/** Calls that are under way: a getter of an argument may call back. */
let depth = 0;

let broken = false;

const coded = (code, message, cause) =>
  Object.assign(new Error(message, cause && { cause }), { code });

/** Errors that say that the module works as it should. */
const refusals = new Set(["bad-argument", "gone", "unreadable-timeline"]);

const call = (work) => {
  if (!loaded) load();
  depth += 1;
  try {
    return work();
  } catch (error) {
    if (refusals.has(error?.code)) throw error;
    if (error?.code === "thrown-by-caller") throw error.cause;
    broken = true;
    if (error?.code === "panic") throw error;
    throw coded("panic", `a bug in fencelab: ${error}. The next call works again`, error);
  } finally {
    depth -= 1;
    if (broken && depth === 0) replace();
  }
};

const replace = () => {
  broken = false;
  replaced += 1;
  recover();
  // The call after `recover` is made on the new instance.
  start();
};

/** A function of the module, guarded. */
export const guarded = (work) => (...values) => call(() => work(...values));

/**
 * A class of the module, guarded. Its objects hide those of the module, which are addresses: a method
 * that got the address of another class's object, or of a freed one, would write into whatever is
 * there. `name` is given because bundlers shorten the names of classes.
 */
export const guardedClass = (name, Raw) => {
  /** The module's object for each of ours, and the instance it lives in. Nothing once it's freed. */
  const hidden = new WeakMap();

  const find = (object, method) => {
    const found = hidden.get(object);
    if (found) return found;
    const message =
      `${name}.${method} was called on something else: call it on a ${name} itself, ` +
      `not on a copy or a proxy of one, and pass it on as (…) => object.${method}(…)`;
    throw Object.assign(coded("bad-argument", message), { argument: "this" });
  };

  const use = (object, method, work) => {
    const { raw, instance } = find(object, method);
    if (!raw) throw coded("gone", `this ${name} was freed: free it later, or make a new one`);
    if (instance !== replaced) {
      throw coded("gone", `this ${name} was lost in an earlier panic: make a new one`);
    }
    return call(() => work(raw));
  };

  const Guarded = class {
    constructor(...values) {
      hidden.set(this, { raw: call(() => new Raw(...values)), instance: replaced });
    }

    // Freeing what is gone is no mistake: a `using` block ends that way after a panic.
    free() {
      const { raw, instance } = find(this, "free");
      hidden.set(this, {});
      // A getter may free the object whose method is reading it. Then the garbage collector does it.
      if (raw && instance === replaced && depth === 0) call(() => raw.free());
    }
  };

  /** A backup is a copy of the module's object, so it's hidden behind a handle, too. */
  const backups = new WeakMap();

  /** These stand in for the module's methods of the same names. */
  const withHandles = {
    backup() {
      const handle = Object.freeze({ backupOf: name });
      backups.set(handle, { raw: this.backup(), instance: replaced });
      return handle;
    },

    restore(handle, options) {
      const backup = backups.get(handle);
      if (!backup) {
        const message = `backup must be what ${name}.backup() returned: it can't be copied or saved as JSON`;
        throw Object.assign(coded("bad-argument", message), { argument: "backup" });
      }
      if (backup.instance !== replaced) throw coded("gone", "this backup was lost in an earlier panic");
      this.restore(backup.raw, options);
    },
  };

  for (const key of Object.getOwnPropertyNames(Raw.prototype)) {
    if (key === "constructor" || key === "free" || key.startsWith("__")) continue;
    const { value, get } = Object.getOwnPropertyDescriptor(Raw.prototype, key);
    const guard = (method) =>
      function (...values) {
        return use(this, key, (raw) => method.apply(raw, values));
      };
    const property = get ? { get: guard(get) } : { value: guard(withHandles[key] ?? value), writable: true };
    Object.defineProperty(Guarded.prototype, key, { ...property, configurable: true });
  }
  if (Symbol.dispose) Guarded.prototype[Symbol.dispose] = Guarded.prototype.free;
  return Object.defineProperty(Guarded, "name", { value: name });
};
