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
export class Handles<Name extends string, Raw extends { free(): void }> {
  readonly #name: Name;
  readonly #guard: Guard;
  readonly #objects = new WeakMap<object, Handle<Raw>>();
  readonly #backups = new WeakMap<object, Handle<Raw>>();

  constructor(name: Name, guard: Guard) {
    this.#name = name;
    this.#guard = guard;
  }

  attach(object: object, create: () => Raw): void {
    const raw = this.#guard.call(create);
    this.#objects.set(object, { raw, generation: this.#guard.generation });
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

  /** Returns a handle for this copy of an object. */
  addBackup(raw: Raw): { readonly backupOf: Name } {
    const backup = Object.freeze({ backupOf: this.#name });
    this.#backups.set(backup, { raw, generation: this.#guard.generation });
    return backup;
  }

  findBackup(backup: object): Raw {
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
    const handle = this.#objects.get(object);
    if (handle) return handle;

    const name = this.#name;
    throw badArgument("this", {
      zh: `${name}.${method}只能在${name}对象本身上调用，不能用它的副本或代理。要传递这个方法，请写成(…) => object.${method}(…)`,
      en:
        `${name}.${method} was called on something else: call it on a ${name} itself, ` +
        `not on a copy or a proxy of one, and pass it on as (…) => object.${method}(…)`,
    });
  }
}
