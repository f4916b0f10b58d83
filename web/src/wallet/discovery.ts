// Finds the wallets of this browser: by EIP-6963, else as `window.ethereum`. In Safe's frame, the Safe is the only one.
import { Store } from "../store";
import type { Provider } from "./provider";
import { isInSafe, safeOrigin } from "./safe/frame";

export interface InstalledWallet {
  /** Stable across visits, such as "io.metamask". */
  id: string;
  name: string;
  provider: Provider;
}

const MAX_NAME_LENGTH = 40;

let safeConnection: Promise<Provider["request"]> | undefined;
const SAFE: InstalledWallet = {
  id: "safe",
  name: "Safe",
  provider: {
    async request(call) {
      safeConnection ??= import("./safe/safe-sdk").then(({ connectSafe }) => connectSafe(`${safeOrigin}`));
      return (await safeConnection)(call);
    },
  },
};

export const announcedCount = new Store(0);

/** Some wallets announce themselves late, so the listener stays. */
const announced = new Map<string, InstalledWallet>();
addEventListener("eip6963:announceProvider", (event) => {
  const { info, provider } = (event as CustomEvent).detail ?? {};
  if (typeof info?.name === "string" && typeof provider?.request === "function") {
    const id = String(info.rdns ?? info.name);
    announced.set(id, { id, name: info.name.slice(0, MAX_NAME_LENGTH), provider });
    announcedCount.set(announced.size);
  }
});

export function installedWallets(): InstalledWallet[] {
  if (isInSafe) {
    return [SAFE];
  }
  dispatchEvent(new Event("eip6963:requestProvider"));
  const { ethereum } = globalThis as { ethereum?: Provider };
  return announced.size === 0 && typeof ethereum?.request === "function"
    ? [{ id: "ethereum", name: "", provider: ethereum }]
    : [...announced.values()];
}
