import assert from "node:assert/strict";
import { test } from "node:test";
import { FencedStore, LeaseManager, type Policy } from "fencelab";

// Your code, which knows nothing of Fencelab.

interface Backend {
  lock(worker: string): Promise<bigint>;
  save(price: string, token: bigint): Promise<"saved" | "rejected">;
}

async function copyPrice(backend: Backend, worker: string, fetchPrice: () => Promise<string>) {
  const token = await backend.lock(worker);
  const price = await fetchPrice();
  return backend.save(price, token);
}

// Your test.

async function assertNewerPriceStays(policy: Policy) {
  const locks = new LeaseManager();
  locks.define("product 7", { lease: 10_000, tokens: { kind: "per-key", from: 41n } });
  const prices = new FencedStore(policy);
  const backend: Backend = {
    async lock(client) {
      const answer = locks.acquire({ lock: "product 7", client });
      assert(answer.granted);
      return answer.token;
    },
    async save(value, token) {
      return prices.write({ row: "product 7", value, token }).accepted ? "saved" : "rejected";
    },
  };

  const slowFetch = async () => {
    locks.advance(30_000);
    await copyPrice(backend, "B", async () => "95");
    return "90";
  };
  const late = await copyPrice(backend, "A", slowFetch);

  assert.equal(prices.row("product 7").value, "95", "A overwrote B's price");
  assert.equal(late, "rejected");
}

test("passes with the fence", () => assertNewerPriceStays("greater"));
test("fails without the fence", () => assert.rejects(assertNewerPriceStays("any"), /A overwrote B's price/));
