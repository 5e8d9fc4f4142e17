// Hides the module's objects behind those that users get.
//
// A module's object is an address. A method that got the address of another class's object, or of a freed one, would
// write into whatever is there.
import { badArgument, coded } from "./errors";
import type { Guard } from "./guard";

interface Handle<Raw> {
  /** The module's object, until it's freed. */
  raw: Raw | undefined;
  /** The guard's generation when the object was made. */
  generation: number;
}

/** The objects and the backups of one class. */
export class Handles<Name extends string, Raw extends { free(): void }, RawBackup = never> {
  readonly #name: Name;
  readonly #guard: Guard;
  /** A property leads to an object's handle, because a proxy such as Vue's `ref` passes on nothing else. */
  readonly #key = Symbol("handle");
  readonly #backups = new WeakMap<object, Handle<RawBackup>>();

  constructor(name: Name, guard: Guard) {
    this.#name = name;
    this.#guard = guard;
  }

  attach(object: object, create: () => Raw): void {
    const handle: Handle<Raw> = { raw: this.#guard.call(create), generation: this.#guard.generation };
    // Such a proxy would wrap the handle too, but leaves a function alone.
    Object.defineProperty(object, this.#key, { value: () => handle });

    // `deepEqual` and `toEqual` compare only an object's own enumerable properties.
    const prototype: object = Object.getPrototypeOf(object);
    const get = (): unknown => Reflect.get(prototype, "state", object);
    Object.defineProperty(object, "state", { get, enumerable: true, configurable: true });
  }

  /** Does the work of a method, with the module's object behind `object`. */
  use<Output>(object: object, method: string, work: (raw: Raw) => Output): Output {
    const { raw, generation } = this.#find(object, method);
    if (!raw) throw coded("gone", `this ${this.#name} was freed: free it later, or make a new one`);
    if (generation !== this.#guard.generation) {
      throw coded("gone", `this ${this.#name} was lost in an earlier panic: make a new one`);
    }
    return this.#guard.call(() => work(raw));
  }

  /** Freeing what is gone is no mistake: a `using` block ends that way after a panic. */
  free(object: object): void {
    const handle = this.#find(object, "free");
    const { raw, generation } = handle;
    handle.raw = undefined;
    // A getter may free the object whose method is reading it. Then the garbage collector frees the memory.
    if (raw && generation === this.#guard.generation && !this.#guard.isBusy) this.#guard.call(() => raw.free());
  }

  /** Returns a handle for this copy of an object. `describe` says what equality is to see of it. */
  addBackup(raw: RawBackup, describe: (raw: RawBackup) => object): { readonly backupOf: Name } {
    const backup = { backupOf: this.#name };
    const get = (): object => this.#guard.call(() => describe(this.findBackup(backup)));
    Object.freeze(Object.defineProperty(backup, "state", { get, enumerable: true }));
    this.#backups.set(backup, { raw, generation: this.#guard.generation });
    return backup;
  }

  findBackup(backup: object): RawBackup {
    const handle = this.#backups.get(backup);
    if (!handle?.raw) {
      throw badArgument("backup", {
        zh: `backup必须是${this.#name}.backup()的返回值。它的副本、它的JSON和别的类的备份都不行`,
        en: `backup must be what ${this.#name}.backup() returned, and not a copy, its JSON, or another class's backup`,
      });
    }
    if (handle.generation !== this.#guard.generation) throw coded("gone", "this backup was lost in an earlier panic");
    return handle.raw;
  }

  #find(object: object, method: string): Handle<Raw> {
    const getHandle: (() => Handle<Raw>) | undefined = Object(object)[this.#key];
    if (getHandle) return getHandle();

    const name = this.#name;
    throw badArgument("this", {
      zh: `${name}.${method}只能在${name}对象本身上调用，不能用它的副本。要传递这个方法，请写成(…) => object.${method}(…)`,
      en:
        `${name}.${method} was called on something else: call it on a ${name} itself, ` +
        `not on a copy of one, and pass it on as (…) => object.${method}(…)`,
    });
  }
}
