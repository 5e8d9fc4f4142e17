// Shows a term or a footnote right below its paragraph, so that the reader needn't jump to the end of the page.

const LINKS = "main a.term, main a[role=doc-noteref]";

export function openInPlace(): void {
  const shown = new Map<Element, HTMLElement>();
  for (const link of document.querySelectorAll(LINKS)) link.setAttribute("aria-expanded", "false");
  addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest(LINKS) : null;
    const entry = document.getElementById(link?.getAttribute("href")?.slice(1) ?? "");
    if (!(link && entry)) return;
    event.preventDefault();
    const wasShown = shown.has(link);
    for (const [other, aside] of shown) {
      // Closing one in another paragraph would move this one under the reader's finger.
      if (blockOf(other) !== blockOf(link)) continue;
      aside.remove();
      other.setAttribute("aria-expanded", "false");
      shown.delete(other);
    }
    if (wasShown) return;
    shown.set(link, show(entry, link));
    link.setAttribute("aria-expanded", "true");
  });
}

function blockOf(link: Element): Element {
  return link.closest(".table") ?? link.closest("p, li, h1, h2, h3, h4") ?? link;
}

function show(entry: HTMLElement, link: Element): HTMLElement {
  const block = blockOf(link);
  const aside = document.createElement("div");
  aside.className = "aside";
  aside.setAttribute("role", "note");
  aside.append(...entry.cloneNode(true).childNodes);
  // A paragraph may have several footnotes.
  if (!link.matches(".term")) (aside.querySelector("p") ?? aside).prepend(`${link.textContent} `);
  aside.querySelector("a[href^='#fnref:']")?.remove();
  for (const named of aside.querySelectorAll("[id]")) named.removeAttribute("id");
  // The lesson stays where it is.
  for (const source of aside.querySelectorAll("a[href^='http']")) source.setAttribute("target", "_blank");
  if (block.matches("li")) block.append(aside);
  else block.after(aside);
  return aside;
}
