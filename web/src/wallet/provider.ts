// The interface that wallets give to pages (EIP-1193), and its errors.

export interface Provider {
  request(call: { method: string; params?: unknown[] }): Promise<unknown>;
  on?(event: "accountsChanged", listener: (accounts: unknown) => void): void;
  removeListener?(event: "accountsChanged", listener: (accounts: unknown) => void): void;
}

type Code =
  | "no-wallet"
  | "wallet-declined"
  | "wallet-busy"
  | "wallet-wrong-chain"
  | "wallet-other-address"
  | "wallet-other-message"
  | "wallet-no-cookies"
  | "wallet-cannot-sign"
  | "wallet-failed";

/** `describeError` has a sentence for each code, so forms and buttons show it like an error of the API. */
export class WalletError extends Error {
  constructor(readonly code: Code) {
    super(code);
    this.name = "WalletError";
  }
}

const CODES: Record<number, Code> = { 4001: "wallet-declined", 4100: "wallet-declined", [-32002]: "wallet-busy" };

/** Calls the wallet. A failure without a known cause gets the code `otherwise`. */
export async function request(
  provider: Provider,
  method: string,
  params: unknown[] = [],
  otherwise: Code = "wallet-failed",
): Promise<unknown> {
  try {
    return await provider.request({ method, params });
  } catch (failure) {
    throw new WalletError(CODES[Number((failure as { code?: unknown } | null)?.code)] ?? otherwise);
  }
}

/** Calls a method that answers with hexadecimal digits, such as a signature. */
export async function requestHex(provider: Provider, method: string, params: unknown[]): Promise<string> {
  const answer = await request(provider, method, params);
  if (typeof answer !== "string" || !/^0x[\da-f]*$/i.test(answer)) {
    throw new WalletError("wallet-failed");
  }
  return answer;
}
