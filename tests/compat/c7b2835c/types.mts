// The types, and the members of types, that release c7b2835c added.
import type { ExploreOptions, FaultKind } from "fencelab";

export const kinds: FaultKind[] = ["crash", "reply-lost", "request-lost", "duplicate", "failover", "restart"];

export const options: ExploreOptions = { faultKinds: kinds };
