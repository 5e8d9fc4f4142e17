// Finds the addresses of a quiz's pictures. A site's bundler may rename or inline a picture. It does that for the `<img>`
// that a Markdown plugin has put into the element, but not for the quiz's text. And MkDocs publishes a page one folder
// below its pictures, which `fencelab_blocks.py` says in `data-folder`.

import type { Question } from "../../../loader/generated";

export function withPagesPictures(questions: Question[], quiz: HTMLElement): Question[] {
  const pictures = [...quiz.querySelectorAll<HTMLImageElement>("img[data-picture]")];
  const addresses = new Map(pictures.map((picture) => [picture.dataset["picture"], picture.src]));
  const folder = quiz.dataset["folder"] ?? "";
  const address = (path: string): string =>
    addresses.get(path) ?? (/^(\/|[\w+.-]+:)/.test(path) ? path : folder + path);
  return JSON.parse(JSON.stringify(questions), (key, value) => (key === "picture" && value ? address(value) : value));
}
