// What a figure and its editor pass to each other (web/playground/src/islands/lab/figure_editor/figure_story.rs).

// A window that's lower than this can't show the picture and the text at their full size.
const LOW_WINDOW = 520;

// While a phone's keyboard is open, the editor shrinks to what's left of the window, so that the reader sees the picture
// follow. A keyboard changes only the visual viewport, which no media query knows of.
export function fitEditorAboveKeyboard(): void {
  const viewport = window.visualViewport;
  if (!viewport) return;
  const fit = (): void => {
    const isLow = viewport.height * viewport.scale < LOW_WINDOW;
    const typedIn = document.activeElement?.closest(".fl-text-part, .fl-fields");
    for (const editor of document.querySelectorAll<HTMLElement>(".fl-figure-editor")) {
      if (!isLow) delete editor.dataset["typing"];
      if (!isLow || !typedIn || !editor.contains(typedIn)) continue;

      editor.dataset["typing"] = typedIn.matches(".fl-fields") ? "number" : "text";
      editor.style.setProperty("--visible-height", `${viewport.height}px`);
      scrollBy(0, editor.getBoundingClientRect().top - viewport.offsetTop);
      // The text has less room now, and has to bring its caret back into view.
      typedIn.querySelector("fl-editor")?.dispatchEvent(new Event("fencelab-editor-show-caret"));
    }
  };
  viewport.addEventListener("resize", fit);
}
