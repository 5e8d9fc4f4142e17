// One student answers in several tabs, reloads, loses saves, and meets a changed lesson. However the attempt is
// carried, it comes to what the answers give in the order of time.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type Credits, scoreOf } from "../attempt/attempt";
import type { Credit } from "../generated";
import { type Carrier, inElement, inLms, inStorage, type Page, type World, withSplice } from "./fake-carriers";
import { type FakeTab, FakeTabs } from "./fake-tabs";

const FAILURES = ["down", "refuses commits", "drops commits"] as const;
const SEEDS = 40;
const STEPS = 30;
const TABS_MAX = 3;

class Student {
  readonly lesson = ["who", "when", "why", "where"];
  // The lesson at the first answer.
  began = this.lesson;
  // The options that were chosen, by the question's text.
  readonly answers = new Map<string, string[]>();
  readonly pages = new Map<FakeTab, Page>();
  readonly carrier: Carrier;
  readonly log: string[] = [];
  #random: number;

  constructor(
    readonly world: World,
    carrier: (world: World) => Carrier,
    seed: number,
  ) {
    this.carrier = carrier(world);
    this.#random = seed * 7_919;
  }

  pick<Item>(items: Item[]): Item {
    this.#random = (this.#random * 48_271) % 2_147_483_647;
    return items[this.#random % items.length] as Item;
  }

  // The rule, written without the code under test.
  get expected(): Credits {
    const creditOf = (options: string[] = []): Credit => {
      if (options.length === 0) return "unanswered";
      if (this.world.firstCounts) return options[0] === "a" ? "earned" : "lost";
      return options.includes("a") ? "earned" : "missed";
    };
    return Object.fromEntries(this.lesson.map((words, index) => [`q${index + 1}`, creditOf(this.answers.get(words))]));
  }

  // Two answers may cross, but opening or closing a tab takes longer than an event between tabs.
  async open(): Promise<Page> {
    await this.world.tabs.deliverAll();
    const search = this.pick(["", "?ref=mail"]);
    const tab = this.world.tabs.add({ firstCounts: this.world.firstCounts, search });
    await tab.run(() => this.pages.set(tab, this.carrier.open(tab, [...this.lesson])));
    return this.pages.get(tab) as Page;
  }

  async close(tab: FakeTab): Promise<void> {
    await this.world.tabs.deliverAll();
    await tab.run(() => tab.emit("pagehide"));
    this.pages.delete(tab);
    this.world.tabs.open.delete(tab);
  }

  async answer(tab: FakeTab): Promise<void> {
    const words = this.pick(this.lesson);
    const option = this.pick(["a", "b"]);
    this.log.push(`${words} ${option}`);
    if (this.answers.size === 0) this.began = [...this.lesson];
    this.answers.set(words, [...(this.answers.get(words) ?? []), option]);
    await tab.run(() => this.pages.get(tab)?.answer(`q${this.lesson.indexOf(words) + 1}`, option));
  }

  // The network is back, and the student looks at each tab, twice.
  async settle(): Promise<void> {
    this.world.isOnline = true;
    for (const tab of [...this.pages.keys(), ...this.pages.keys()]) {
      await this.world.tabs.deliverAll();
      await tab.run(() => tab.emit("online"));
    }
    await this.world.tabs.deliverAll();

    for (const page of this.pages.values()) assert.deepEqual(page.credits(), this.expected);
    const { score } = scoreOf(this.expected);
    assert.equal(this.carrier.reported?.() ?? score, score);
    const firstAnswers = this.began.map((words) => this.answers.get(words)?.[0]);
    assert.deepEqual(this.carrier.firstAnswers?.() ?? firstAnswers, firstAnswers);
  }

  // A page that's opened now has every answer, and shows one that was given.
  async comeBack(change: () => void): Promise<void> {
    await this.settle();
    for (const tab of [...this.pages.keys()]) await this.close(tab);
    change();
    const page = await this.open();
    await this.world.tabs.deliverAll();
    assert.deepEqual(page.credits(), this.expected);
    for (const [index, words] of this.lesson.entries()) {
      const given: unknown[] = this.answers.get(words) ?? [undefined];
      assert.ok(given.includes(page.shown(`q${index + 1}`)), `what “${words}” shows`);
    }
  }

  async step(): Promise<void> {
    const tab = this.pick([...this.pages.keys()]);
    const actions = [
      "answer",
      "answer",
      "answer",
      "deliver",
      "deliver",
      "open",
      "reload",
      "network",
      "settle",
      "change",
    ];
    const action = this.pick(actions);
    this.log.push(`${action} in tab ${[...this.pages.keys()].indexOf(tab)}`);

    if (action === "answer") await this.answer(tab);
    if (action === "deliver") await this.world.tabs.deliverAll();
    if (action === "network") this.world.isOnline = !this.world.isOnline;
    if (action === "settle") await this.settle();
    if (action === "change") await this.comeBack(() => this.lesson.push(...this.lesson.splice(0, this.pick([1, 2]))));
    if (action === "reload" && !this.carrier.keepsUnsaved) await this.settle();
    if (action === "reload") await this.close(tab);
    if (action === "reload" || (action === "open" && this.pages.size < TABS_MAX)) {
      // No page loads without a network.
      this.world.isOnline = true;
      await this.open();
    }
  }
}

function tickEachSecond(context: TestContext): void {
  let now = 1_000;
  context.mock.method(Date, "now", () => {
    now += 1_000;
    return now;
  });
}

for (const carrier of [inStorage, withSplice, inLms, inElement]) {
  test(`${carrier.name}: a first answer never changes, no answer is lost, and the screen has the score`, async (context) => {
    // Nothing here waits for a retry's timer.
    context.mock.timers.enable({ apis: ["setTimeout"] });
    tickEachSecond(context);

    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const failure = FAILURES[seed % FAILURES.length] ?? "down";
      const world = { tabs: new FakeTabs(), firstCounts: seed % 4 > 0, isOnline: true, failure };
      const student = new Student(world, carrier, seed);
      try {
        await student.open();
        for (let step = 0; step < STEPS; step += 1) await student.step();
        await student.comeBack(() => {});
      } catch (cause) {
        throw new Error(`seed ${seed}: ${student.log.join(", ")}`, { cause });
      }
    }
  });
}

test("a tab of an LMS's earlier attempt and one of its new attempt keep their answers apart", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  tickEachSecond(context);
  const world: World = { tabs: new FakeTabs(), firstCounts: true, isOnline: true, failure: "down" };
  const attempts = [new Student(world, inLms, 1), new Student(world, inLms, 2)];
  for (const student of [...attempts, ...attempts]) {
    if (student.pages.size === 0) await student.open();
    await student.answer(student.pick([...student.pages.keys()]));
    await world.tabs.deliverAll();
  }
  for (const student of attempts) await student.settle();
});
