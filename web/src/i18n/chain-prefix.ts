/** Strips Safe's chain prefix from a wallet address, as in `eth:0x…`. The server checks the prefix. */
export const withoutChainPrefix = (typed: string) => typed.replace(/^[a-z\d-]{1,32}:(?=0x)/i, "");
