// Finds layout errors: content that overflows, is cut off, overlaps, or is too small to hit. Each function runs in
// the page, so it must be self-contained.

export function crowded(isSpaced: boolean): string[] {
  const faults = new Set<string>();
  const wide = innerWidth;
  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) faults.add(`the page is ${scrollWidth} wide, and its window ${clientWidth}`);

  // Elements that scroll content wider than themselves.
  const scroller = ".fl-source, .fl-figure, .fl-machine-picture, .fl-scroll, .fl-drawing, .fl-sql-keys, .fl-listing, .wide, pre";
  // Elements for screen readers only, and elements shown on focus.
  const unseen = ".fl-said, .skip, option, script, style";
  const said = (it: Element): string => {
    const name = `${it.tagName.toLowerCase()}.${(it.getAttribute("class") ?? "").replaceAll(" ", ".")}`;
    return `${name} “${it.textContent.trim().slice(0, 24)}”`;
  };
  const isSeen = (it: Element): boolean =>
    !it.closest(unseen) && it.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && it.getClientRects().length > 0;
  const meet = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  // Parts of the lab that scroll by themselves, or open on top of it.
  const layer = ".fl-machine-workers, .fl-view, .fl-lab-sheet, .fl-lab-right, .fl-notes, .fl-check-sql .fl-level-side, .fl-lab-menu > div, .fl-lab-menu .fl-share-said, .fl-shelf, .fl-shelf > div, .fl-note-start";
  const isOneLayer = (a: Element, b: Element): boolean => a.closest(layer) === b.closest(layer);
  const holds = (box: DOMRect, it: DOMRect): boolean =>
    it.left >= box.left - 1.5 && it.right <= box.right + 1.5 && it.top >= box.top - 2 && it.bottom <= box.bottom + 2;

  const elements = [...document.body.querySelectorAll("*")].filter(isSeen);
  for (const it of elements) {
    const box = it.getBoundingClientRect();
    if (!it.closest(scroller) && (box.right > wide + 1 || box.left < -1)) faults.add(`${said(it)} sticks out`);
  }

  // Each piece of text, line by line.
  const lines: { of: Element; box: DOMRect }[] = [];
  for (const of of elements) {
    for (const node of of.childNodes) {
      if (node.nodeType !== Node.TEXT_NODE || !node.textContent?.trim()) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const box of range.getClientRects()) if (box.width > 0) lines.push({ of, box });
    }
  }
  const boxed = "button, label, summary, th, td, legend, .go, .fl-verdict, .fl-problem, .fl-feedback, .fl-note, .fl-chosen-part";
  for (const { of, box } of lines) {
    const holder = of.closest(boxed);
    const isScrolled = holder?.contains(of.closest(scroller)) ?? false;
    if (holder && !isScrolled && !holds(holder.getBoundingClientRect(), box)) faults.add(`${said(of)} runs out of its ${holder.tagName.toLowerCase()}`);
    for (let at: Element | null = of; at && !at.matches(scroller); at = at.parentElement) {
      const isCut = ["hidden", "clip"].includes(getComputedStyle(at).overflowX);
      if (isCut && !(at instanceof SVGElement) && !holds(at.getBoundingClientRect(), box)) faults.add(`${said(of)} is cut off`);
    }
    // A diagram chooses labels by their estimated width, and doesn't know the reader's own text spacing. With that,
    // a label may be longer than its bar, but is still readable.
    const shape = !isSpaced && of instanceof SVGElement ? of.parentElement?.querySelector(":scope > rect") : null;
    if (shape && !holds(shape.getBoundingClientRect(), box)) faults.add(`${said(of)} runs out of its shape`);
  }
  const beside = lines.filter(({ of }) => !(of instanceof SVGElement) && !of.closest(".fl-source"));
  for (const [place, one] of beside.entries()) {
    for (const other of beside.slice(place + 1)) {
      if (one.of !== other.of && isOneLayer(one.of, other.of) && meet(one.box, other.box)) faults.add(`${said(one.of)} lies on ${said(other.of)}`);
    }
  }

  for (const field of elements) {
    if (field instanceof HTMLInputElement && field.type === "number" && field.scrollWidth > field.clientWidth) {
      faults.add(`the number ${field.value} is cut off`);
    }
  }
  const controls = elements.filter((it) => it.matches("button, input, select, .fl-source, summary, a[href]"));
  const parts = controls.flatMap((of) => [...of.getClientRects()].map((box) => ({ of, box })));
  for (const [place, one] of parts.entries()) {
    for (const other of parts.slice(place + 1)) {
      const isInside = one.of.contains(other.of) || other.of.contains(one.of);
      if (!isInside && isOneLayer(one.of, other.of) && meet(one.box, other.box)) faults.add(`${said(one.of)} lies on ${said(other.of)}`);
    }
  }
  return [...faults];
}

// The controls of a page by accessible name, or by kind if they have none.
export function controls(): string[] {
  const all = document.querySelectorAll("button, input, select, textarea, summary, a[href], [role=button], [role=slider]");
  return [...all]
    .filter((it) => !it.closest(".skip") && it.checkVisibility({ visibilityProperty: true }) && it.getClientRects().length > 0)
    .map((it) => `${it.tagName} ${it.getAttribute("aria-label") ?? it.closest("label")?.textContent ?? it.textContent}`.trim())
    .sort();
}

// Controls that stay covered by something else wherever you scroll.
export function covered(): string[] {
  const faults = new Set<string>();
  for (const it of document.querySelectorAll("button, input, select, textarea, summary, a[href], [data-stop].fl-grip, .fl-playhead")) {
    if (it.closest(".skip") || !it.checkVisibility({ visibilityProperty: true }) || it.getClientRects().length === 0) continue;
    const hit = it.querySelector(".fl-reach") ?? it.closest("label") ?? it;
    hit.scrollIntoView({ block: "center", inline: "center" });
    // A link may be broken over two lines, with the centre of its box outside it.
    const [box] = hit.getClientRects();
    if (!box) continue;
    const left = Math.max(box.left, 0);
    const top = Math.max(box.top, 0);
    const [x, y] = [(left + Math.min(box.right, innerWidth)) / 2, (top + Math.min(box.bottom, innerHeight)) / 2];
    const found = document.elementFromPoint(x, y);
    // Drag handles may cover each other: you can still reach them by keyboard, or use their number fields.
    const isHit = found && (hit.contains(found) || (it.matches("g") && found.closest("[data-stop], .fl-playhead")));
    if (!isHit) faults.add(`${it.tagName} ${(it.getAttribute("aria-label") ?? it.textContent).trim().slice(0, 40)}`);
  }
  return [...faults];
}

// Controls that are too small for a finger. WCAG 2.2, 2.5.8 asks for 24 pixels, except for links in a sentence;
// frequently used controls have 44. For a radio button, its label counts.
export function small(): string[] {
  const faults = new Set<string>();
  // All controls except those in a sentence, or in a row of a list or table.
  const main = [
    ".go",
    "header a",
    "nav.steps a",
    "header summary",
    "[data-stop].fl-grip:not(.fl-start)",
    ":is(.fl-tools, .fl-machines, .fl-order, .fl-does, .fl-buttons) button",
    ".fl-choice input",
    ".fl-number input",
    ":is(.fl-panels, .fl-player, .fl-history, .fl-opener, .fl-lab-foot) > button",
    ".fl-lab-rare select",
    ".fl-foot button",
    ".fl-switch input",
    ".fl-handle",
    "input[type=search]",
  ].join();
  for (const it of document.querySelectorAll("button, input, select, textarea, summary, a[href], [data-stop], .fl-handle, .fl-playhead")) {
    if (it.closest(".skip") || it.getClientRects().length === 0) continue;
    const isInSentence = it.matches("a") && [...(it.parentElement?.childNodes ?? [])].some((beside) => beside.nodeType === Node.TEXT_NODE && beside.textContent?.trim());
    if (isInSentence) continue;
    const hit = it.querySelector(".fl-reach") ?? it.closest("label") ?? it;
    const { width, height } = hit.getBoundingClientRect();
    const least = it.matches(main) ? 44 : 24;
    // Controls in a row must be high enough for a thumb, but only as wide as their text.
    if (width < (it.matches("a") ? 24 : least) - 0.5 || height < least - 0.5) {
      const name = it.getAttribute("aria-label") ?? it.textContent;
      faults.add(`${it.tagName.toLowerCase()}.${it.getAttribute("class") ?? ""} “${name?.trim().slice(0, 24)}” is ${width.toFixed(0)} × ${height.toFixed(0)}`);
    }
  }
  return [...faults];
}
