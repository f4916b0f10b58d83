// Dialogs shown before the wallet's own prompts. Their messages are loaded on demand.
import { type ComponentChildren, render } from "preact";
import { api } from "../api/client";
import { Button } from "../components/form/button";
import { confirm, Dialog } from "../components/overlay/dialog";
import { language } from "../i18n/language";
import { loadMessages, messages } from "../i18n/messages";
import { AppLinks } from "./app-links";
import type { InstalledWallet } from "./discovery";

async function loadText() {
  await loadMessages(["wallet-questions"], language());
  return messages<typeof import("../i18n/wallet-questions.en.json")>("wallet-questions");
}

/** Null if the person closes the dialog. */
async function showDialog<T>(title: "choose" | "apps", content: (answer: (value: T) => void) => ComponentChildren) {
  const text = await loadText();
  const outlet = document.body.appendChild(document.createElement("div"));
  const chosen = await new Promise<T | null>((answer) =>
    render(
      <Dialog title={text(title)} onClose={() => answer(null)}>
        <div class="stack tight">{content(answer)}</div>
      </Dialog>,
      outlet,
    ),
  );
  render(null, outlet);
  outlet.remove();
  return chosen;
}

export function chooseWallet(wallets: readonly InstalledWallet[]): Promise<InstalledWallet | null> {
  return showDialog<InstalledWallet>("choose", (answer) =>
    wallets.map((wallet) => <Button key={wallet.id} label={wallet.name} dir="auto" onClick={() => answer(wallet)} />),
  );
}

export const offerWalletApps = () => showDialog("apps", () => <AppLinks />);

export async function confirmChain(id: number, reason: "contract" | "refused"): Promise<boolean> {
  const [chain, text] = await Promise.all([chainName(id), loadText()]);
  return confirm({ title: text("chain"), body: text(`chain.${reason}`, { chain }), action: text("chain.switch") });
}

export async function confirmMissingChain(id: number, canAdd: boolean): Promise<boolean> {
  const [chain, text] = await Promise.all([chainName(id), loadText()]);
  return confirm({
    title: text("missing", { chain }),
    body: !canAdd && text("missing.how", { id: `${id}` }),
    action: text(canAdd ? "missing.add" : "missing.again", { chain }),
  });
}

async function chainName(chainId: number): Promise<string> {
  return (await api.get("/api/v1/chains")).data.items.find(({ id }) => id === chainId)?.name ?? `${chainId}`;
}

export async function confirmWeightless(): Promise<boolean> {
  const text = await loadText();
  return confirm({ title: text("weightless"), body: text("weightless.why"), action: text("weightless.yes") });
}

/** Asks for confirmation if a ballot's revision does not simply follow the last one signed in this browser. */
export async function confirmRevision(question: "earlier" | "elsewhere" | "only", revision: number): Promise<boolean> {
  const text = await loadText();
  return confirm({
    title: text(question),
    body: text(`${question}.why`, { revision }),
    action: text(`${question}.yes`),
  });
}
