// Adjusts links to a page that is open in a frame.

// In a frame, sources open in a new tab and don't replace the lesson.
export function openBeside(): void {
  if (self === top) return;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href^="https://"], a[href^="http://"]')) {
    link.target = "_blank";
    link.rel = "noopener";
  }
}
