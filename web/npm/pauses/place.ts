// Where in the user's code a request was sent.
import { isAbsolute, relative } from "node:path";
import { fileURLToPath } from "node:url";

/** The file and the line in `at name (file:3:14)` or `at async file:3:14`. */
const FRAME = /^\s+at (?:async )?(?:.*? \()?(.+):(\d+):\d+\)?$/;

/**
 * The user's lines in a stack, each as `file:line`, innermost first. This reads the text of the stack, because that is
 * what test runners map to the user's source.
 */
export function linesOf({ stack = "" }: Error): string[] {
  const lines: string[] = [];
  for (const frame of stack.split("\n")) {
    const [, address = "", line] = FRAME.exec(frame) ?? [];
    const file = address.startsWith("file:") ? fileURLToPath(address) : address;
    if (isAbsolute(file) && file !== __filename && !file.includes("node_modules")) {
      lines.push(`${relative(process.cwd(), file)}:${line}`);
    }
  }
  return [...new Set(lines)];
}
