// Finds a question or an option again after its author has changed the quiz. Lessons and <fencelab-quiz> both ask here.

// What a question or an option is known by. For a lesson, web/site/src/content/fingerprint.rs writes it.
export interface Fingerprint {
  // What it's stored under in one version of the quiz. That may go by its position, as `q1` and `a` do.
  id: string;
  // The id that its author has written. That alone identifies it, so it survives a rewording.
  name?: string;
  // With a name, the id that its position would give it. Only a page's list has this, which stands in for the earlier
  // one where answers were stored without fingerprints. So those answers survive an author's adding ids.
  position?: string;
  // A checksum of its words in each language. It's enough if one of them matches.
  words: string[];
  options?: Fingerprint[];
}

// Gives each earlier one that's still there its current one.
export function pairUp<Earlier extends Fingerprint, Current extends Fingerprint>(
  earlier: Earlier[],
  current: Current[],
): Map<Earlier, Current> {
  const candidates = current.flatMap((now) =>
    earlier.flatMap((then) => {
      const likeness = likenessOf(then, now);
      return likeness === undefined ? [] : [{ then, now, likeness, hasSameId: Number(then.id === now.id) }];
    }),
  );
  candidates.sort((one, other) => other.likeness - one.likeness || other.hasSameId - one.hasSameId);

  const pairs = new Map<Earlier, Current>();
  const taken = new Set<Current>();
  for (const { then, now } of candidates) {
    if (pairs.has(then) || taken.has(now)) continue;
    pairs.set(then, now);
    taken.add(now);
  }
  return pairs;
}

// Higher for a better match, and nothing if the two differ.
function likenessOf(earlier: Fingerprint, current: Fingerprint): number | undefined {
  if (earlier.name !== undefined) return earlier.name === current.name ? Number.MAX_SAFE_INTEGER : undefined;
  if (!earlier.words.some((words) => current.words.includes(words))) return undefined;

  // Several questions may have the same text, such as "Which is true?". Their options tell them apart.
  const earlierOptions = earlier.options ?? [];
  const currentOptions = current.options ?? [];
  const shared = pairUp(earlierOptions, currentOptions).size;
  // One option in common, such as "None of these", doesn't make two long lists the same question.
  return 2 * shared >= Math.min(earlierOptions.length, currentOptions.length) ? shared : undefined;
}
