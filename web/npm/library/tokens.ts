// The class `TokenGenerator`. `types/classes.d.ts` describes its calls.
import type * as Api from "fencelab/index";
import type { RawTokenGenerator } from "fencelab/machines";
import * as check from "./arguments";
import { badArgument } from "./errors";
import type { Guard } from "./guard";
import { Handles } from "./handles";
import { machineClass } from "./machine";

const SOURCE_KINDS: Record<Api.TokenSource["kind"], true> = {
  "per-key": true,
  global: true,
  sequence: true,
  log: true,
  uuid: true,
  "client-time": true,
};
const ENDINGS: Record<Api.TokenWidth["atEnd"], true> = { refuse: true, wrap: true, epoch: true };

export function checkSource(source: unknown, argument: string) {
  return check.object(source, argument, '{ kind: "per-key", from: 41n }', (given) => {
    check.only(given, argument, ["kind", "from", "ahead"]);
    return {
      kind: check.oneOf(given["kind"], `${argument}.kind`, SOURCE_KINDS),
      from: check.optional(given["from"], `${argument}.from`, check.token),
      ahead: check.optional(given["ahead"], `${argument}.ahead`, check.whole),
    };
  });
}

export function checkWidth(width: unknown, argument: string): Api.TokenWidth {
  return check.object(width, argument, '{ bits: 8, atEnd: "wrap" }', (given) => {
    check.only(given, argument, ["bits", "atEnd"]);
    return {
      bits: check.whole(given["bits"], `${argument}.bits`),
      atEnd: check.oneOf(given["atEnd"], `${argument}.atEnd`, ENDINGS),
    };
  });
}

export function tokenGeneratorClass(guard: Guard) {
  const handles = new Handles<"TokenGenerator", RawTokenGenerator>("TokenGenerator", guard);

  class TokenGenerator implements Omit<Api.TokenGenerator, typeof Symbol.dispose> {
    constructor(...given: never[]) {
      // Settings here would go unnoticed.
      if (given.length > 0) {
        throw badArgument("arguments", {
          zh: "new TokenGenerator()没有参数：请用setSource(lock, source)设置每一把锁",
          en: "new TokenGenerator() takes no arguments: set up each lock with setSource(lock, source)",
        });
      }
      handles.attach(this, () => new guard.glue.RawTokenGenerator());
    }

    get state(): Api.TokenGeneratorState {
      return handles.use(this, "state", (raw) => ({
        locks: raw.locks().map((name) => ({ name, nextToken: raw.nextToken(name) })),
      }));
    }

    setSource(lock: string, source: Api.TokenSource): void {
      handles.use(this, "setSource", (raw) => {
        const name = check.name(lock, "lock");
        const { kind, from, ahead } = checkSource(source, "source");
        raw.setSource(name, kind, from, ahead);
      });
    }

    setWidth(lock: string, width: Api.TokenWidth): void {
      handles.use(this, "setWidth", (raw) => {
        const name = check.name(lock, "lock");
        const { bits, atEnd } = checkWidth(width, "width");
        raw.setWidth(name, bits, atEnd);
      });
    }

    mint(lock: string, clientClock?: number): bigint | undefined {
      return handles.use(this, "mint", (raw) =>
        raw.mint(check.name(lock, "lock"), check.optional(clientClock, "clientClock", check.time) ?? 0),
      );
    }

    nextToken(lock: string): bigint | undefined {
      return handles.use(this, "nextToken", (raw) => raw.nextToken(check.name(lock, "lock")));
    }

    free(): void {
      handles.free(this);
    }
  }

  return machineClass("TokenGenerator", TokenGenerator);
}
