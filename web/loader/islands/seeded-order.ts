// Shuffles, so that the same seed always gives the same order.

export function inSeededOrder<Item>(items: Item[], name: (item: Item) => string, seed: string): Item[] {
  const rank = (item: Item): number => {
    let hash = 0;
    for (const sign of `${name(item)}/${seed}`) {
      hash = Math.imul(hash ^ sign.charCodeAt(0), 0x85ebca6b);
      hash ^= hash >>> 15;
    }
    return hash;
  };
  return [...items].sort((one, other) => rank(one) - rank(other));
}
