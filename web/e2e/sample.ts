// A sweep tries many items in several variants, such as each timeline in each language at each width. Normally each item
// gets one variant, in turn. With FENCELAB_SWEEPS=whole, each item gets them all.
import { LANGS, type Lang } from "./lesson";

const SETTING = process.env["FENCELAB_SWEEPS"] ?? "";
if (!["", "whole"].includes(SETTING)) throw new Error(`FENCELAB_SWEEPS can only be "whole", but it's "${SETTING}"`);

// UPDATE records pictures again, and mustn't leave any out.
export const IS_WHOLE = SETTING === "whole" || Boolean(process.env["UPDATE"]);

// The variants that the item at this place is tried in.
export function variantsAt<Variant>(place: number, variants: readonly Variant[]): Variant[] {
  return variants.filter((_, index) => IS_WHOLE || index === place % variants.length);
}

// The items that are tried in this variant.
export function sampleFor<Item, Variant>(
  items: readonly Item[],
  variant: Variant,
  variants: readonly Variant[],
): Item[] {
  const sample = items.filter((_, place) => variantsAt(place, variants).includes(variant));
  if (sample.length === 0) throw new Error(`none of ${items.length} items is tried in ${JSON.stringify(variant)}`);
  return sample;
}

// The items that are tried in this language.
export function sampleIn<Item>(lang: Lang, items: readonly Item[]): Item[] {
  return sampleFor(items, lang, LANGS);
}

// Each screen in each language.
export function inBothLangs<Screen extends object>(screens: readonly Screen[]): (Screen & { lang: Lang })[] {
  return screens.flatMap((screen) => LANGS.map((lang) => ({ ...screen, lang })));
}
