// Reads the options and the key of each embedded question, guess and level from a built site.
import { embeds, story } from "./figures.mjs";

/** By the end of their address: `02-timeline/asked-first`. `run` is the npm package's. Options are dealt anew, so they're sorted. */
export function questions(site, lang, run) {
  const found = {};
  for (const [name, data, html] of embeds(site, lang)) {
    const [item] = data.quiz?.items ?? [];
    if (item) found[name] = { id: item.id, kind: publishedKind(item, html), ...describeKind(item.kind, run) };
    if (data.level) found[name] = describeLevel(data.level);
    if (data.challenge) found[name] = { id: data.challenge.id, exercise: data.challenge.exercise };
  }
  return found;
}

/** The id of the belief that an option states, by its question's address and its own id: `self-test/billing-run/cut-off`. */
export function beliefs(site, lang) {
  const found = {};
  for (const [name, data] of embeds(site, lang)) {
    const { choose, claim } = data.quiz?.items[0]?.kind ?? {};
    for (const { choice } of (choose ?? claim)?.options ?? []) {
      if (choice.belief) found[`${name}/${choice.id}`] = choice.belief;
    }
  }
  return found;
}

const sortedIds = (options) => options.map((option) => option.id).sort();

/** What the page and its events call the question's kind. */
const publishedKind = ({ id }, html) => new RegExp(`data-item="${id}" data-kind="(.+?)"`).exec(html)[1];

function describeKind({ choose, claim, change, order }, run) {
  // Where the reader changes a timeline or orders its steps, any answer that meets the goal is right.
  if (change || order) {
    const { timeline, goal, steps = [], keep = [] } = change ?? order;
    return { story: story(timeline), options: sortedIds(steps), goal: goal.trim(), keep };
  }

  const comesTrue = ({ timeline, key }) => run([...story(timeline ?? choose.timeline), key.expects].join("\n")).passed;
  // A claim has no timeline to run, and an author's question may have none. Then the right option is marked.
  // So is that of a block's prediction, whose run the build has compared with the mark.
  const markOf = ({ key }) => key.marked ?? key.confirmed?.is_right;
  const isRight = (option) => (claim ? option.is_right : (markOf(option) ?? comesTrue(option)));
  const ids = (options) => sortedIds(options.map((option) => option.choice));
  const { options } = choose ?? claim;
  return { story: story(choose?.timeline ?? ""), options: ids(options), key: ids(options.filter(isRight)) };
}

/** The code under review is the option without an id. */
function describeLevel({ id, versions }) {
  const safe = versions.filter((version) => version.verdict === "safe");
  return { id, options: sortedIds(versions), key: sortedIds(safe) };
}
