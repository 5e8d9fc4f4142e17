// Compresses all files of a folder as hosts do: node pack.mjs FROM TO writes TO/NAME.br and TO/NAME.gz for each NAME.
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";

const [from, to] = process.argv.slice(2);
const entries = readdirSync(from, { recursive: true, withFileTypes: true });
const files = entries.filter((entry) => entry.isFile() && !/\.(br|gz)$/.test(entry.name));
// Node's threads share the work.
const pack = async () => {
  for (let entry = files.pop(); entry; entry = files.pop()) {
    const file = join(entry.parentPath, entry.name);
    const packed = join(to, file.slice(from.length));
    mkdirSync(dirname(packed), { recursive: true });
    // SCORM packages are most of the site, and compressed already. Trying hard takes minutes.
    const isPacked = file.endsWith(".zip");
    const params = isPacked ? { [constants.BROTLI_PARAM_QUALITY]: 1 } : {};
    const bytes = readFileSync(file);
    writeFileSync(`${packed}.gz`, gzipSync(bytes, isPacked ? { level: 0 } : {}));
    writeFileSync(`${packed}.br`, await promisify(brotliCompress)(bytes, { params }));
  }
};
await Promise.all([pack(), pack(), pack(), pack()]);
