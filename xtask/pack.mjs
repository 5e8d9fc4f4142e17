// Compresses files as hosts do: node pack.mjs br|gz FROM TO NAME... writes TO/NAME.br or TO/NAME.gz for each FROM/NAME.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, gzip } from "node:zlib";

const [extension, from, to, ...names] = process.argv.slice(2);
const compress = promisify({ br: brotliCompress, gz: gzip }[extension]);
// Node's threads share the work.
const pack = async () => {
  for (let name = names.pop(); name; name = names.pop()) {
    const packed = join(to, `${name}.${extension}`);
    mkdirSync(dirname(packed), { recursive: true });
    writeFileSync(packed, await compress(readFileSync(join(from, name))));
  }
};
await Promise.all([pack(), pack(), pack(), pack()]);
