// Tells an embed's author of an option's value that we don't know.

const KNOWN_VALUES = {
  attempts: ["first", "best"],
  loading: ["eager", "lazy"],
  theme: ["light", "dark"],
  verdict: ["hidden"],
};

export type Option = keyof typeof KNOWN_VALUES;

export const OPTIONS_WITH_VALUES = Object.keys(KNOWN_VALUES) as Option[];

// What to say about a value, unless it's known. `value` is null if the option isn't set.
export function unknownValue(option: Option, value: string | null, isChinese: boolean): string | undefined {
  if (value === null || KNOWN_VALUES[option].includes(value)) return undefined;

  const typed = `${option}=${JSON.stringify(value)}`;
  const known = KNOWN_VALUES[option].map((word) => `${option}="${word}"`);
  if (isChinese) return `Fencelab不认识${typed}。请写成${known.join("或")}。`;
  return `Fencelab doesn't know ${typed}. Write ${known.join(" or ")}.`;
}

export function warnIfUnknown(option: Option, value: string | null, isChinese: boolean): void {
  const warning = unknownValue(option, value, isChinese);
  if (warning) console.warn(warning);
}

// For the attributes whose case doesn't matter.
export function warnOfAttribute(element: Element, option: Option, isChinese: boolean): void {
  warnIfUnknown(option, element.getAttribute(option)?.toLowerCase() ?? null, isChinese);
}
