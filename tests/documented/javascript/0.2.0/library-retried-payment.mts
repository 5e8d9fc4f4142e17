import assert from "node:assert/strict";
import { FencedStore } from "fencelab";

/** Returns the balance that this payment left. */
function pay(bank: FencedStore, token: bigint, key: string, amount: number): number {
  const raised = bank.raise({ row: "account", token });
  const recorded = bank.recorded(key);
  if (recorded !== undefined) return Number(recorded); // an earlier try got through
  if (!raised.accepted) throw new Error(raised.reason);

  const left = Number(bank.row("account").value ?? 0) - amount;
  if (left < 0) throw new Error("the balance is too low");
  const written = bank.write({ row: "account", value: String(left), token, key });
  if (!written.accepted) throw new Error(written.reason);
  return Number(written.recorded ?? left);
}

const bank = new FencedStore("keyed", { rows: { account: "100" } });
pay(bank, 41n, "payment 1", 30); // the reply gets lost
assert.equal(pay(bank, 42n, "payment 2", 50), 20);

assert.equal(pay(bank, 43n, "payment 1", 30), 70);
assert.equal(bank.row("account").value, "20");
