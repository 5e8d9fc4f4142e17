// Copies a row's value on its way into a store, so that the caller's later changes don't reach the row.
import { cloneDeepWith } from "es-toolkit";
import { badArgument } from "./errors";

/** Only a class's source shows its private fields. A copy would lack them, and throw when they're read. */
function hasPrivateFields(object: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(object);
  if (prototype === null || prototype === Object.prototype) return false;
  return String(prototype.constructor).includes("this.#") || hasPrivateFields(prototype);
}

/** Returns a copy, or throws if there can't be one. `undefined` stands for a row without a value. */
export function copyValue(value: unknown, argument: string): unknown {
  if (value === undefined) {
    throw badArgument(argument, {
      zh: `${argument}必须是一个值（比如null），不能是undefined`,
      en: `${argument} must be a value, such as null, not undefined`,
    });
  }

  return cloneDeepWith(value, (part: unknown) => {
    if (typeof part !== "object" || part === null || !hasPrivateFields(part)) return undefined;
    throw badArgument(argument, {
      zh: `${argument}里有带#私有字段的对象，无法复制：请像存进数据库那样，先转成普通数据`,
      en: `${argument} has an object with #private fields, which can't be copied: convert it to plain data, as for a database`,
    });
  });
}
