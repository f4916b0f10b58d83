// Finds the wallets of this browser: by EIP-6963, else as `window.ethereum`.
import type { Provider } from "./provider";

export interface InstalledWallet {
  /** The same at the next visit, such as "io.metamask". */
  id: string;
  name: string;
  provider: Provider;
}

const MAX_NAME_LENGTH = 40;

/** Some wallets announce themselves late, so the listener stays. */
const announced = new Map<string, InstalledWallet>();
addEventListener("eip6963:announceProvider", (event) => {
  const { info, provider } = (event as CustomEvent).detail ?? {};
  if (typeof info?.name === "string" && typeof provider?.request === "function") {
    const id = String(info.rdns ?? info.name);
    announced.set(id, { id, name: info.name.slice(0, MAX_NAME_LENGTH), provider });
  }
});

export function installedWallets(): InstalledWallet[] {
  dispatchEvent(new Event("eip6963:requestProvider"));
  const { ethereum } = globalThis as { ethereum?: Provider };
  return announced.size === 0 && typeof ethereum?.request === "function"
    ? [{ id: "ethereum", name: "", provider: ethereum }]
    : [...announced.values()];
}
