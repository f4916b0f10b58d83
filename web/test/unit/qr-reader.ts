// Decodes the QR codes of the app with jsQR.
import jsQR from "jsqr";

const SCALE = 3;
const EDGE = 4;

/** What a camera reads, of a picture as browsers draw its path. */
export function readQr(path: string, modules: number): string | undefined {
  const size = (modules + 2 * EDGE) * SCALE;
  const pixels = new Uint8ClampedArray(size * size * 4).fill(255);
  for (const [, x, y, length] of path.matchAll(/M(\d+) (\d+)h(\d+)v1h-\d+z/g)) {
    for (let row = Number(y) * SCALE; row < (Number(y) + 1) * SCALE; row++) {
      const from = row * size + Number(x) * SCALE;
      for (let at = from; at < from + Number(length) * SCALE; at++) {
        pixels.set([0, 0, 0], at * 4);
      }
    }
  }
  return jsQR(pixels, size, size)?.data;
}
