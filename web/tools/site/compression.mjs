// @ts-check
// Compresses the site in the build, so that the gateway compresses nothing.
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

/** @import { Files } from "./files.mjs" */

const ALREADY_COMPRESSED = /\.(png|jpg|webp|avif|woff2|jar)$/;
/** Node compresses on four threads. More jobs would only hold memory. */
const JOBS = 4;
/** The offline verifier is large and rarely fetched. The highest quality would add seconds to every build. */
const QUICK = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };

/** @type {Record<string, (content: Buffer, name: string) => Promise<Buffer>>} */
const ENCODERS = {
  ".br": (content, name) => promisify(brotliCompress)(content, name.startsWith("downloads/") ? QUICK : {}),
  ".gz": (content) => promisify(gzip)(content, { level: constants.Z_BEST_COMPRESSION }),
};

/**
 * Adds `x.br` and `x.gz` for each file `x` where they are smaller.
 *
 * @param {Files} files
 * @param {Files} previous an earlier result, which is reused for unchanged files
 * @returns {Promise<Files>}
 */
export async function withCompressed(files, previous) {
  const all = new Map(files);
  const largestFirst = [...files]
    .filter(([name]) => !ALREADY_COMPRESSED.test(name))
    .sort(([, a], [, b]) => b.length - a.length)
    .values();
  const work = async () => {
    for (const [name, content] of largestFirst) {
      const isUnchanged = previous.get(name)?.equals(content);
      for (const [ending, encode] of Object.entries(ENCODERS)) {
        const compressed = (isUnchanged && previous.get(name + ending)) || (await encode(content, name));
        if (compressed.length < content.length) {
          all.set(name + ending, compressed);
        }
      }
    }
  };
  await Promise.all(Array.from({ length: JOBS }, work));
  return all;
}
