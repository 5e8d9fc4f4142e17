// Makes elements, for the parts that have no Yew.

type Content = (string | Node)[];

export function make<T extends keyof HTMLElementTagNameMap>(
  tag: T,
  name = "",
  ...content: Content
): HTMLElementTagNameMap[T] {
  const it = document.createElement(tag);
  if (name) it.className = name;
  it.append(...content);
  return it;
}

// What stands between backticks is part of a timeline or a program.
export function marked(text: string): Content {
  return text.split("`").map((part, place) => (place % 2 === 0 ? part : make("code", "", part)));
}
