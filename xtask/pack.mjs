// Compresses all files of a folder as hosts do: node pack.mjs FROM TO writes TO/NAME.br for each NAME.
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { brotliCompressSync, constants } from "node:zlib";

const [from, to] = process.argv.slice(2);
for (const entry of readdirSync(from, { recursive: true, withFileTypes: true })) {
  if (!entry.isFile() || entry.name.endsWith(".br")) continue;
  const file = join(entry.parentPath, entry.name);
  const packed = `${join(to, file.slice(from.length))}.br`;
  mkdirSync(dirname(packed), { recursive: true });
  // SCORM packages are most of the site, and compressed already. Trying hard takes minutes.
  const params = file.endsWith(".zip") ? { [constants.BROTLI_PARAM_QUALITY]: 1 } : {};
  writeFileSync(packed, brotliCompressSync(readFileSync(file), { params }));
}
