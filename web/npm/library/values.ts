// Copies and compares the values of rows. An object that hides its state from a copy is refused.
//
// `structuredClone` drops classes, refuses Vue's proxies, and is missing in Jest's jsdom. es-toolkit's `cloneDeep`
// shares a `Buffer`'s bytes with its copy.
import { badArgument } from "./errors";

/** `Buffer` overrides this method with one that doesn't copy. */
const sliceTypedArray: () => object = Object.getPrototypeOf(Uint8Array.prototype).slice;

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

/** Such as "Date". Unlike `instanceof`, this also works under fake timers, and in Jest's sandbox. */
function kindOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

function isPlain(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Only a class's source shows its private fields. */
function hasPrivateFields(object: object): boolean {
  if (isPlain(object)) return false;
  const prototype: object = Object.getPrototypeOf(object);
  return /\w\.#\w/.test(String(prototype.constructor)) || hasPrivateFields(prototype);
}

function cantCopy(argument: string, part: object): Error {
  const name = typeof part === "function" ? "function" : part.constructor.name;
  return badArgument(argument, {
    zh: `${argument}里的${name}有看不见的状态（比如#私有字段），无法复制：请像存进数据库那样，先转成普通数据`,
    en: `${argument} can't be copied, because a ${name} in it hides its state, as with #private fields: convert it to plain data, as for a database`,
  });
}

/** An object of the same kind, still without properties or entries. `undefined` if the original hides its state. */
function emptyLike(object: object): object | undefined {
  if (Array.isArray(object)) return [];
  if (hasPrivateFields(object)) return undefined;
  switch (kindOf(object)) {
    case "Object":
      // An instance without properties keeps its state where we can't see it, as in a `WeakMap`.
      return isPlain(object) || Object.getOwnPropertyNames(object).length > 0 ? {} : undefined;
    case "Date":
      return new Date((object as Date).getTime());
    case "RegExp":
      return new RegExp(object as RegExp);
    case "ArrayBuffer":
      return (object as ArrayBuffer).slice(0);
    case "Map":
      return new Map();
    case "Set":
      return new Set();
    case "Error":
      return new Error();
    default:
      // A class with its own `Symbol.toStringTag`, as in decimal.js, has properties to copy. A promise has none.
      return Object.keys(object).length > 0 ? {} : undefined;
  }
}

function copyPart(part: unknown, argument: string, copies: Map<unknown, object>): unknown {
  // A function's copy would still act on the original's variables.
  if (typeof part === "function") throw cantCopy(argument, part);
  if (!isObject(part)) return part;
  if (copies.has(part)) return copies.get(part);

  const kind = kindOf(part);
  if (kind.startsWith("Temporal.")) return part;
  if (ArrayBuffer.isView(part) && kind !== "DataView") return sliceTypedArray.call(part);

  const copy = emptyLike(part);
  if (!copy) throw cantCopy(argument, part);
  copies.set(part, copy);
  const copyOf = (inner: unknown): unknown => copyPart(inner, argument, copies);

  if (copy instanceof Map) for (const [key, value] of part as typeof copy) copy.set(copyOf(key), copyOf(value));
  if (copy instanceof Set) for (const value of part as typeof copy) copy.add(copyOf(value));
  for (const key of Reflect.ownKeys(part)) {
    // decimal.js and the dates of fake timers name their class in each instance.
    const value = key === "constructor" && !isPlain(part) ? part.constructor : copyOf(Reflect.get(part, key));
    const enumerable = Object.prototype.propertyIsEnumerable.call(part, key);
    // An array's `length` can't be defined again, while assigning `__proto__` would set the prototype.
    if (Object.hasOwn(copy, key)) Reflect.set(copy, key, value);
    else Object.defineProperty(copy, key, { value, enumerable, writable: true, configurable: true });
  }
  return Object.setPrototypeOf(copy, Object.getPrototypeOf(part));
}

/** A copy of what is in a store. */
export function copyStored<Value>(value: Value): Value {
  return isObject(value) ? (copyPart(value, "value", new Map()) as Value) : value;
}

/** The error for `undefined`, which can't be stored because it stands for a row without a value. */
export function missingValue(argument: string): Error {
  return badArgument(argument, {
    zh: `${argument}必须是一个值（比如null），不能是undefined`,
    en: `${argument} must be a value, such as null, not undefined`,
  });
}

/** A copy of the caller's value. */
export function copyArgument(value: unknown, argument: string): unknown {
  if (value === undefined) throw missingValue(argument);
  return typeof value === "string" ? value : copyPart(value, argument, new Map());
}

/** What an object holds apart from its properties. */
function entriesOf(object: object): unknown[] {
  const kind = kindOf(object);
  if (kind === "Map" || kind === "Set") return [...(object as Iterable<unknown>)];
  if (kind === "ArrayBuffer") return [new Uint8Array(object as ArrayBuffer)];
  if (kind === "Date") return [(object as Date).getTime()];
  return kind === "RegExp" || kind.startsWith("Temporal.") ? [String(object)] : [];
}

/** Whether two copies have the same content. `compared` has the pairs so far, because a value may contain itself. */
export function isSameValue(one: unknown, other: unknown, compared = new Map<object, Set<object>>()): boolean {
  if (!isObject(one) || !isObject(other)) return one === other || Object.is(one, other);
  const partners = compared.get(one) ?? new Set();
  if (partners.has(other)) return true;
  compared.set(one, partners.add(other));

  const kind = kindOf(one);
  const keys = Reflect.ownKeys(one);
  if (kind !== kindOf(other) || keys.length !== Reflect.ownKeys(other).length) return false;
  for (const key of keys) {
    // Where an error was made is no part of its content.
    if (kind === "Error" && key === "stack") continue;
    if (!Object.hasOwn(other, key)) return false;
    if (!isSameValue(Reflect.get(one, key), Reflect.get(other, key), compared)) return false;
  }

  const entries = entriesOf(one);
  const otherEntries = entriesOf(other);
  if (entries.length !== otherEntries.length) return false;
  return entries.every((entry, index) => isSameValue(entry, otherEntries[index], compared));
}
