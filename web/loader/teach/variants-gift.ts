// Writes questions as a GIFT file, which Moodle imports: a category for each idea, with a question for each student.
// Moodle's random questions then draw one from each category.

import type { Idea, Question } from "./variants";

// An idea with its questions.
export interface Group {
  idea: Idea;
  questions: Question[];
}

// `name` tells these questions from others. `link` leads to a timeline, and `see` is its text.
export function gift(groups: Group[], name: string, see: string, link: (timeline: string) => string): string {
  return groups.flatMap(({ idea, questions }) => [
    `$CATEGORY: $course$/top/${name}/${idea.title}\n`,
    ...questions.map((question, place) => {
      const choices = question.choices.map(({ text, isRight, answer }) => {
        const { belief = "", but = "" } = idea.answers[answer] ?? {};
        return isRight ? `=${html(text)}` : `~${html(text)}#${html(`“${belief}”`)}<br>${html(but)}`;
      });
      const why = `<p>${html(question.explain)}</p><p><a href\\="${html(link(question.timeline))}">${html(see)}</a></p>`;
      return `::${escaped(`${name}-${place + 1} ${idea.title}`)}::[html]<p>${html(question.stem)}</p>{\n${choices.join("\n")}\n####${why}\n}\n`;
    }),
  ]).join("\n");
}

// The format's own signs.
const escaped = (text: string): string => text.replace(/[\\~=#{}:]/g, "\\$&");

const ENTITIES: Record<string, string> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

const html = (text: string): string => escaped(text.replace(/[&<>"]/g, (sign) => ENTITIES[sign] ?? sign).replace(/`([^`]*)`/g, "<code>$1</code>"));
