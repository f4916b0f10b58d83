// Unpacks DEFLATE (RFC 1951), for browsers without DecompressionStream.

/** The order in which a block lists the lengths of the codes for code lengths. */
const ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];
const END = 256;
const FIXED = Array.from({ length: 288 }, (_, n) => (n < 144 || n >= 280 ? 8 : n < END ? 9 : 7));

/** The symbols of a canonical Huffman code, by the length of their codes. */
type Code = number[][];

function codeOf(lengths: readonly number[]): Code {
  const symbols = [...lengths.keys()];
  return Array.from({ length: 15 }, (_, shorter) => symbols.filter((symbol) => lengths[symbol] === shorter + 1));
}

class Bits {
  at = 0;

  constructor(private readonly bytes: Uint8Array) {}

  take(count: number): number {
    let value = 0;
    for (let bit = 0; bit < count; bit++, this.at++) {
      const byte = this.bytes[Math.floor(this.at / 8)];
      if (byte === undefined) {
        throw new SyntaxError("The packed data end too early");
      }
      value |= ((byte >> (this.at % 8)) & 1) << bit;
    }
    return value;
  }

  symbol(code: Code): number {
    let rank = 0;
    for (const symbols of code) {
      rank = rank * 2 + this.take(1);
      const symbol = symbols[rank];
      if (symbol !== undefined) {
        return symbol;
      }
      rank -= symbols.length;
    }
    throw new SyntaxError("The packed data have an unknown code");
  }

  /** A length or distance. After the first `2 * group` symbols, each `group` of them has one more extra bit. */
  amount(symbol: number, group: number): number {
    const extra = Math.max(0, Math.floor(symbol / group) - 1);
    return ((symbol - extra * group) << extra) + this.take(extra);
  }
}

/** @param size the length of the result */
export function inflate(packed: Uint8Array, size: number): Uint8Array<ArrayBuffer> {
  const [bits, out] = [new Bits(packed), new Uint8Array(size)];
  let end = 0;
  for (let isLast = false; !isLast; ) {
    isLast = bits.take(1) === 1;
    const type = bits.take(2);
    if (type === 0) {
      bits.at = Math.ceil(bits.at / 8) * 8;
      const [length] = [bits.take(16), bits.take(16)];
      for (const stop = end + length; end < stop; end++) {
        out[end] = bits.take(8);
      }
      continue;
    }
    const [letters, distances] = type === 1 ? [codeOf(FIXED), codeOf(Array(30).fill(5))] : readCodes(bits);
    for (let symbol = bits.symbol(letters); symbol !== END; symbol = bits.symbol(letters)) {
      if (symbol < END) {
        out[end++] = symbol;
        continue;
      }
      const length = symbol === 285 ? 258 : 3 + bits.amount(symbol - 257, 4);
      const distance = 1 + bits.amount(bits.symbol(distances), 2);
      for (const stop = end + length; end < stop; end++) {
        out[end] = out[end - distance] ?? 0;
      }
    }
  }
  return out;
}

function readCodes(bits: Bits): [letters: Code, distances: Code] {
  const [letters, distances, listed] = [257 + bits.take(5), 1 + bits.take(5), 4 + bits.take(4)];
  const given = Array.from({ length: listed }, () => bits.take(3));
  const code = codeOf(ORDER.map((_, symbol) => given[ORDER.indexOf(symbol)] ?? 0));
  const lengths: number[] = [];
  while (lengths.length < letters + distances) {
    const symbol = bits.symbol(code);
    if (symbol < 16) {
      lengths.push(symbol);
    } else {
      const times = symbol === 18 ? 11 + bits.take(7) : 3 + bits.take(symbol - 14);
      lengths.push(...Array<number>(times).fill(symbol === 16 ? (lengths.at(-1) ?? 0) : 0));
    }
  }
  return [codeOf(lengths.slice(0, letters)), codeOf(lengths.slice(letters))];
}
