// Unpacks DEFLATE (RFC 1951), for browsers without DecompressionStream. pako is a port of zlib, so it refuses the
// broken streams that other browsers and Java refuse.
import { Inflate } from "pako";

/** Compressed bytes per step. They inflate to at most 1,032 times that size. */
const STEP = 16_384;

/**
 * Unpacks only as far as the result is read, so that the reader can stop at its own limit.
 *
 * @param size the most bytes that the result may have
 */
export function inflate(packed: Blob, size: number): ReadableStream<Uint8Array> {
  const inflater = new Inflate({ raw: true });
  const parts: Uint8Array[] = [];
  let [taken, made] = [0, 0];
  inflater.onData = (part) => {
    made += part.length;
    if (made > size) {
      throw new RangeError("A file is larger than the ZIP file states");
    }
    parts.push(part);
  };
  return new ReadableStream({
    async pull(stream) {
      while (parts.length === 0 && !inflater.ended) {
        const step = await packed.slice(taken, taken + STEP).arrayBuffer();
        taken += STEP;
        if (!inflater.push(step, taken >= packed.size)) {
          throw new SyntaxError(`The packed data are broken or end too early: ${inflater.msg}`);
        }
      }
      const part = parts.shift();
      if (part) {
        stream.enqueue(part);
      } else {
        stream.close();
      }
    },
  });
}
