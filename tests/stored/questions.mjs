// Reads the options and the key of each embedded question, guess and level from a built site.
import { embeds, story } from "./figures.mjs";

/** By the end of their address: `02-timeline/asked-first`. `run` is the npm package's. Options are dealt anew, so they're sorted. */
export function questions(site, lang, run) {
  const found = {};
  for (const [name, data] of embeds(site, lang)) {
    const [item] = data.quiz?.items ?? [];
    if (item) found[name] = describeItem(item, run);
    if (data.level) found[name] = describeLevel(data.level);
    if (data.challenge) found[name] = { id: data.challenge.id, exercise: data.challenge.exercise };
  }
  return found;
}

/** The id of the belief that an option states, by its question's address and its own id: `self-test/billing-run/cut-off`. */
export function beliefs(site, lang) {
  const found = {};
  for (const [name, data] of embeds(site, lang)) {
    for (const { id, belief } of data.quiz?.items[0]?.choices ?? []) {
      if (belief) found[`${name}/${id}`] = belief;
    }
  }
  return found;
}

const sortedIds = (options) => options.map((option) => option.id).sort();

function describeItem(item, run) {
  const common = { id: item.id, kind: item.kind, story: story(item.timeline) };
  // Where the reader changes a timeline or orders its steps, any answer that meets the goal is right.
  if (item.choices.length === 0)
    return { ...common, options: sortedIds(item.steps), goal: item.goal.trim(), keep: item.keep };

  // An author's question may have no timeline at all. Then its right option is marked.
  if (!item.claim && !item.timeline && item.choices.every((choice) => !choice.timeline)) {
    return {
      ...common,
      options: sortedIds(item.choices),
      key: sortedIds(item.choices.filter((choice) => choice.claim === "right")),
    };
  }

  const comesTrue = (choice) => run([...story(choice.timeline ?? item.timeline), choice.claim].join("\n")).passed;
  // A claim has no timeline to run: its right option is marked.
  const isRight = item.claim ? (choice) => choice.claim === "right" : comesTrue;
  return { ...common, options: sortedIds(item.choices), key: sortedIds(item.choices.filter(isRight)) };
}

/** The code under review is the option without an id. */
function describeLevel({ id, versions }) {
  const safe = versions.filter((version) => version.verdict === "safe");
  return { id, options: sortedIds(versions), key: sortedIds(safe) };
}
