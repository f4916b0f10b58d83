// Encodes up to 666 bytes as a QR code (ISO/IEC 18004): byte mode, error correction level M, versions 1 to 20.
// Tests read its codes with jsQR.

type Grid = boolean[][];

/** For each version: the number of blocks, and the error correction codewords in each block. */
const BLOCKS = [1, 1, 1, 2, 2, 4, 4, 4, 5, 5, 5, 8, 9, 9, 10, 10, 11, 13, 14, 16];
const ECC_PER_BLOCK = [10, 16, 26, 18, 24, 16, 18, 22, 22, 26, 30, 22, 22, 24, 24, 28, 28, 26, 26, 26];

/** The eight mask patterns of ISO/IEC 18004. */
const MASKS: readonly ((x: number, y: number) => boolean)[] = [
  (x, y) => (x + y) % 2 === 0,
  (_, y) => y % 2 === 0,
  (x) => x % 3 === 0,
  (x, y) => (x + y) % 3 === 0,
  (x, y) => (Math.floor(x / 3) + Math.floor(y / 2)) % 2 === 0,
  (x, y) => ((x * y) % 2) + ((x * y) % 3) === 0,
  (x, y) => (((x * y) % 2) + ((x * y) % 3)) % 2 === 0,
  (x, y) => (((x + y) % 2) + ((x * y) % 3)) % 2 === 0,
];

export function encodeQr(text: string): Grid {
  const bytes = new TextEncoder().encode(text);
  const version = BLOCKS.findIndex((_, i) => bytes.length + (i < 9 ? 2 : 3) <= dataCapacity(i + 1)) + 1;
  if (version === 0) {
    throw new Error("The text is too long");
  }
  const bits = interleaveWithEcc(version, dataCodewords(version, bytes)).flatMap((byte) => toBits(byte, 8));
  const all = MASKS.map((_, mask) => placeData(version, mask, bits));
  const penalties = all.map(penalty);
  return all[penalties.indexOf(Math.min(...penalties))] as Grid;
}

const toBits = (value: number, length: number) =>
  Array.from({ length }, (_, i) => ((value >> (length - 1 - i)) & 1) === 1);

/** The coordinates of the alignment patterns, the same on both axes. */
function alignmentCentres(version: number): number[] {
  const last = version * 4 + 10;
  const count = version === 1 ? 0 : Math.floor(version / 7) + 2;
  const step = Math.ceil((last - 6) / (count - 1) / 2) * 2;
  return Array.from({ length: count }, (_, i) => (i === 0 ? 6 : last - (count - 1 - i) * step));
}

/** The number of data codewords in a version. */
function dataCapacity(version: number): number {
  const free = functionPatterns(version)
    .flat()
    .filter((is) => is === null).length;
  return Math.floor(free / 8) - (BLOCKS[version - 1] ?? 0) * (ECC_PER_BLOCK[version - 1] ?? 0);
}

/** Mode indicator, length, data, terminator and padding. */
function dataCodewords(version: number, text: Uint8Array): number[] {
  const size = version < 10 ? 8 : 16;
  const bits = [
    toBits(4, 4),
    toBits(text.length, size),
    ...[...text].map((byte) => toBits(byte, 8)),
    toBits(0, 4),
  ].flat();
  const bytes = Array.from({ length: bits.length / 8 }, (_, i) =>
    bits.slice(i * 8, i * 8 + 8).reduce((sum, bit) => sum * 2 + Number(bit), 0),
  );
  const rest = dataCapacity(version) - bytes.length;
  return [...bytes, ...Array.from({ length: rest }, (_, i) => (i % 2 === 0 ? 0xec : 0x11))];
}

/** Splits the data into blocks, adds error correction to each, and interleaves them. */
function interleaveWithEcc(version: number, bytes: readonly number[]): number[] {
  const count = BLOCKS[version - 1] ?? 1;
  const short = Math.floor(bytes.length / count);
  const shorter = count - (bytes.length % count);
  const blocks = Array.from({ length: count }, (_, i) => {
    const from = i * short + Math.max(0, i - shorter);
    return bytes.slice(from, from + short + (i < shorter ? 0 : 1));
  });
  const interleave = (all: readonly (readonly number[])[]) =>
    Array.from({ length: Math.max(...all.map(({ length }) => length)) }, (_, i) =>
      all.flatMap((block) => block[i] ?? []),
    ).flat();
  return [
    ...interleave(blocks),
    ...interleave(blocks.map((block) => reedSolomon(block, ECC_PER_BLOCK[version - 1] ?? 0))),
  ];
}

/** Powers of two in GF(256). */
const POWERS = Array.from({ length: 255 }, () => 1);
for (let i = 1; i < 255; i++) {
  const twice = (POWERS[i - 1] ?? 0) * 2;
  POWERS[i] = twice > 255 ? twice ^ 0x11d : twice;
}
const product = (a: number, b: number) =>
  a === 0 || b === 0 ? 0 : (POWERS[(POWERS.indexOf(a) + POWERS.indexOf(b)) % 255] ?? 0);

/** The Reed-Solomon codewords of a block. */
function reedSolomon(block: readonly number[], length: number): number[] {
  let divisor = [1];
  for (let i = 0; i < length; i++) {
    divisor = [...divisor, 0].map((factor, j) => factor ^ product(divisor[j - 1] ?? 0, POWERS[i] ?? 0));
  }
  let rest = [...block, ...divisor.slice(1).fill(0)];
  for (const _ of block) {
    const [first = 0] = rest;
    rest = rest.map((byte, i) => byte ^ product(divisor[i] ?? 0, first)).slice(1);
  }
  return rest;
}

/** The finder, timing and alignment patterns. Null marks a module that is free for data. */
function functionPatterns(version: number): (boolean | null)[][] {
  const size = version * 4 + 17;
  const grid: (boolean | null)[][] = Array.from({ length: size }, () => Array(size).fill(null));
  const square = (x: number, y: number, radius: number, isLight: (ring: number) => boolean) => {
    for (let dy = -radius; dy <= radius; dy++) {
      for (let dx = -radius; dx <= radius; dx++) {
        const row = grid[y + dy];
        if (row && x + dx >= 0 && x + dx < size) {
          row[x + dx] = !isLight(Math.max(Math.abs(dx), Math.abs(dy)));
        }
      }
    }
  };
  for (let i = 0; i < size; i++) {
    (grid[6] as boolean[])[i] = i % 2 === 0;
    (grid[i] as boolean[])[6] = i % 2 === 0;
  }
  const [first, ...others] = alignmentCentres(version);
  const last = others.at(-1);
  for (const x of [first, ...others]) {
    for (const y of [first, ...others]) {
      // Three corners have finder patterns.
      const isCorner = (x === first && (y === first || y === last)) || (x === last && y === first);
      if (x !== undefined && y !== undefined && !isCorner) {
        square(x, y, 2, (ring) => ring === 1);
      }
    }
  }
  for (const [x, y] of [
    [3, 3],
    [size - 4, 3],
    [3, size - 4],
  ] as const) {
    square(x, y, 4, (ring) => ring === 2 || ring === 4);
  }
  // Reserve the modules of the format and version information.
  for (const [x, y] of formatAndVersionInfo(version, 0).keys()) {
    (grid[y] as boolean[])[x] = true;
  }
  return grid;
}

/** The modules of the format information, and from version 7 on of the version information. */
function formatAndVersionInfo(version: number, mask: number): Map<readonly [x: number, y: number], boolean> {
  const size = version * 4 + 17;
  const found = new Map<readonly [number, number], boolean>();
  const format = (mask << 10) | remainder(mask << 10, 0x537);
  toBits(format ^ 0x5412, 15).forEach((bit, i) => {
    const near = i < 6 ? i : i < 8 ? i + 1 : 15 - i === 7 ? 7 : 14 - i;
    found.set(i < 8 ? [near, 8] : [8, near], bit);
    found.set(i < 7 ? [8, size - 1 - i] : [size - 15 + i, 8], bit);
  });
  found.set([8, size - 8], true);
  if (version > 6) {
    toBits((version << 12) | remainder(version << 12, 0x1f25), 18).forEach((bit, i) => {
      const [long, short] = [Math.floor((17 - i) / 3), size - 11 + ((17 - i) % 3)];
      found.set([long, short], bit).set([short, long], bit);
    });
  }
  return found;
}

/** The remainder of a polynomial division over GF(2), for the BCH codes. */
function remainder(value: number, divisor: number): number {
  const shift = Math.clz32(divisor) - Math.clz32(value);
  return shift < 0 || value === 0 ? value : remainder(value ^ (divisor << shift), divisor);
}

function placeData(version: number, mask: number, bits: readonly boolean[]): Grid {
  const grid = functionPatterns(version);
  const size = grid.length;
  const isMasked = MASKS[mask] as (typeof MASKS)[number];
  let next = 0;
  // Pairs of columns from the right, up and down in turn, skipping the vertical timing pattern.
  for (let right = size - 1, isUp = true; right > 0; right -= right === 8 ? 3 : 2, isUp = !isUp) {
    for (let i = 0; i < size; i++) {
      const y = isUp ? size - 1 - i : i;
      for (const x of [right, right - 1]) {
        const row = grid[y] as (boolean | null)[];
        if (row[x] === null) {
          row[x] = (bits[next++] ?? false) !== isMasked(x, y);
        }
      }
    }
  }
  for (const [[x, y], bit] of formatAndVersionInfo(version, mask)) {
    (grid[y] as boolean[])[x] = bit;
  }
  return grid as Grid;
}

/** The penalty score of a mask: runs, blocks, false finder patterns, and the balance of dark and light. */
function penalty(grid: Grid): number {
  const lines = (all: Grid) => all.map((row) => row.map(Number).join(""));
  const both = [...lines(grid), ...lines(grid.map((_, x) => grid.map((row) => row[x] as boolean)))];
  const runs = both
    .flatMap((line) => line.match(/0{5,}|1{5,}/g) ?? [])
    .reduce((sum, { length }) => sum + length - 2, 0);
  const corners = both.flatMap((line) => [...line.matchAll(/(?=10111010000|00001011101)/g)]).length;
  const isBlock = (y: number, x: number) =>
    [grid[y]?.[x + 1], grid[y + 1]?.[x], grid[y + 1]?.[x + 1]].every((other) => other === grid[y]?.[x]);
  const blocks = grid.flatMap((row, y) => row.filter((_, x) => isBlock(y, x))).length;
  const dark = grid.flat().filter(Boolean).length / grid.length ** 2;
  return runs + 3 * blocks + 40 * corners + 10 * Math.floor(Math.abs(dark - 0.5) * 20);
}
