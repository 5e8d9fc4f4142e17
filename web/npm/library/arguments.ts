// Checks that the arguments of the three classes can be converted for Rust, which checks their limits. Nothing is
// coerced: a wrong argument is an error that names it, and says what would be right.
import type { Words } from "fencelab/index";
import { badArgument } from "./errors";

/** Returns the value, or throws if it's wrong. `argument` names it as the caller wrote it. */
type Check<Value> = (value: unknown, argument: string) => Value;

/** An object whose properties aren't checked yet. */
export type Given = Record<string, unknown>;

/** The longest string that an error message repeats. */
const QUOTED_LENGTH_MAX = 40;

const TOKEN_MAX = 2n ** 64n - 1n;
const COUNT_MAX = 2 ** 32 - 1;
const LONE_SURROGATE = /\p{Surrogate}/u;

/** Describes a value without calling any of its own code. */
function describe(value: unknown): Words {
  const same = (text: string): Words => ({ zh: text, en: text });
  switch (typeof value) {
    case "string":
      return value.length > QUOTED_LENGTH_MAX ? { zh: "长字符串", en: "a long string" } : same(JSON.stringify(value));
    case "bigint":
      return same(`${value}n`);
    case "object":
      if (value === null) return same("null");
      return isArray(value) ? { zh: "数组", en: "an array" } : { zh: "对象", en: "an object" };
    case "function":
    case "symbol":
      return { zh: typeof value, en: `a ${typeof value}` };
    default:
      return same(String(value));
  }
}

function isArray(value: unknown): boolean {
  try {
    return Array.isArray(value);
  } catch {
    // Only a revoked proxy throws here.
    return false;
  }
}

/** The error for an argument. `problem` is the rest of a sentence that begins with the argument's name. */
function wrong(argument: string, problem: Words, options?: ErrorOptions): Error {
  return badArgument(argument, { zh: `${argument}${problem.zh}`, en: `${argument} ${problem.en}` }, options);
}

function mustBe(argument: string, expected: Words, value: unknown): Error {
  const actual = describe(value);
  return wrong(argument, {
    zh: `必须是${expected.zh}，不能是${actual.zh}`,
    en: `must be ${expected.en}, not ${actual.en}`,
  });
}

function isWhole(value: unknown): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= 0 && value <= COUNT_MAX;
}

export function whole(value: unknown, argument: string): number {
  if (isWhole(value)) return value;
  throw mustBe(argument, { zh: `0到${COUNT_MAX}之间的整数`, en: `a whole number from 0 to ${COUNT_MAX}` }, value);
}

export function time(value: unknown, argument: string): number {
  if (typeof value === "number" && value >= 0) return value;
  throw mustBe(argument, { zh: "非负的毫秒数", en: "a number of milliseconds that isn't negative" }, value);
}

export function callable(value: unknown, argument: string, example = "() => Date.now()"): () => unknown {
  if (typeof value === "function") return value as () => unknown;
  throw mustBe(argument, { zh: `函数（比如${example}）`, en: `a function, such as ${example}` }, value);
}

export function boolean(value: unknown, argument: string): boolean {
  if (typeof value === "boolean") return value;
  throw mustBe(argument, { zh: "true或false", en: "true or false" }, value);
}

function string(value: unknown, argument: string): string {
  if (typeof value === "string") return value;
  throw mustBe(argument, { zh: "字符串", en: "a string" }, value);
}

/** A name has to be well-formed, because two names with different lone surrogates would become equal in UTF-8. */
export function name(value: unknown, argument: string): string {
  const text = string(value, argument);
  if (LONE_SURROGATE.test(text)) {
    throw wrong(argument, { zh: "含有不成对的代理码元", en: "must be well-formed: it contains a lone surrogate" });
  }
  return text;
}

export function token(value: unknown, argument: string): bigint {
  if (typeof value === "number") {
    const example = isWhole(value) ? `${value}n` : "it like 41n";
    throw wrong(argument, {
      zh: `必须是bigint（比如41n），不能是${value}：number分不清2^53和2^53 + 1`,
      en: `must be a bigint: write ${example}, not ${value} (a number cannot tell 2^53 from 2^53 + 1)`,
    });
  }
  if (typeof value !== "bigint")
    throw mustBe(argument, { zh: "bigint（比如41n）", en: "a bigint, such as 41n" }, value);
  if (value < 0n || value > TOKEN_MAX) {
    throw wrong(argument, { zh: `只有64位：从0n到${TOKEN_MAX}n`, en: `must have 64 bits: from 0n to ${TOKEN_MAX}n` });
  }
  return value;
}

/** One of the keys of `words`. With a record, TypeScript notices a word that is missing. */
export function oneOf<Word extends string>(value: unknown, argument: string, words: Record<Word, true>): Word {
  if (typeof value === "string" && Object.hasOwn(words, value)) return value as Word;
  const list = Object.keys(words).join(", ");
  throw mustBe(argument, { zh: `${list}之一`, en: `one of ${list}` }, value);
}

export function optional<Value>(value: unknown, argument: string, check: Check<Value>): Value | undefined {
  return value === undefined ? undefined : check(value, argument);
}

export function list<Value>(value: unknown, argument: string, check: Check<Value>): Value[] {
  if (Array.isArray(value)) return Array.from(value, (item, index) => check(item, `${argument}[${index}]`));
  throw mustBe(argument, { zh: "数组", en: "an array" }, value);
}

/** Lets `read` check the properties of an object. `example` shows its shape to a caller who has passed something else. */
export function object<Value>(value: unknown, argument: string, example: string, read: (given: Given) => Value): Value {
  if (typeof value !== "object" || value === null || isArray(value)) {
    throw mustBe(argument, { zh: `对象（比如${example}）`, en: `an object, such as ${example}` }, value);
  }
  try {
    return read(value as Given);
  } catch (error) {
    if (Object(error).code === "bad-argument") throw error;
    // A getter or a proxy has thrown.
    throw wrong(argument, { zh: "无法读取", en: "cannot be read" }, { cause: error });
  }
}

/** Refuses all other properties, because a misspelt option would go unnoticed. */
export function only(given: Given, argument: string, known: readonly string[]): void {
  for (const key of Object.keys(given)) {
    if (known.includes(key)) continue;
    const list = known.join(", ");
    throw badArgument(`${argument}.${key}`, {
      zh: `${argument}没有属性\`${key}\`，可用的属性有：${list}`,
      en: `${argument} has no property \`${key}\`; it takes ${list}`,
    });
  }
}
