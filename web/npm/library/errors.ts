// The errors that the package's JavaScript throws. `types/errors.d.ts` describes them.
import type { BadArgument, FencelabError, Words } from "fencelab/index";

export function coded(code: FencelabError["code"], message: string, options?: ErrorOptions): Error {
  return Object.assign(new Error(message, options), { code });
}

/** `argument` names the argument as the caller wrote it, and `sentence` says what would be right. */
export function badArgument(argument: string, sentence: Words, options?: ErrorOptions): BadArgument {
  return Object.assign(new Error(sentence.en, options), { code: "bad-argument" as const, argument, sentence });
}

/** Wraps an error of the caller's own function, so that the guard doesn't take it for a panic. The guard throws its `cause`. */
export function thrownByCaller(cause: unknown): Error {
  return Object.assign(new Error("", { cause }), { code: "thrown-by-caller" });
}
