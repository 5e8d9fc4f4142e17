// A site's bundler may rename or inline a picture. It does that for the `<img>` that a Markdown plugin has put into the
// element, but not for the quiz's text.

import type { Question } from "../../../loader/generated";

export function withPagesPictures(questions: Question[], quiz: Element): Question[] {
  const pictures = [...quiz.querySelectorAll<HTMLImageElement>("img[data-picture]")];
  const addresses = new Map(pictures.map((picture) => [picture.dataset["picture"], picture.src]));
  return JSON.parse(JSON.stringify(questions), (key, value) => (key === "picture" && addresses.get(value)) || value);
}
