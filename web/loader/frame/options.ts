// Warns an embed's author of an option's value that we don't know. Such a value keeps the effect that it always had,
// because students have begun attempts under it.

const KNOWN_VALUES = {
  attempts: ["first", "best"],
  loading: ["eager", "lazy"],
  theme: ["light", "dark"],
  verdict: ["hidden"],
};

export type Option = keyof typeof KNOWN_VALUES;

export const OPTIONS_WITH_VALUES = Object.keys(KNOWN_VALUES) as Option[];

// `value` is null if the option isn't set.
export function warnIfUnknown(option: Option, value: string | null, isChinese: boolean): void {
  if (value === null || KNOWN_VALUES[option].includes(value)) return;

  const typed = `${option}=${JSON.stringify(value)}`;
  const known = KNOWN_VALUES[option].map((word) => `${option}="${word}"`);
  if (isChinese) console.warn(`Fencelab不认识${typed}，已忽略。请写成${known.join("或")}。`);
  else console.warn(`Fencelab doesn't know ${typed}, and ignores it. Write ${known.join(" or ")}.`);
}

// For the attributes whose case doesn't matter.
export function warnOfAttribute(element: Element, option: Option, isChinese: boolean): void {
  warnIfUnknown(option, element.getAttribute(option)?.toLowerCase() ?? null, isChinese);
}
