import { useLayoutEffect, useState } from "preact/hooks";
import { Notice } from "../../../components/page/notice";
import { CopyButton } from "../../../components/text/copy-button";
import { messages } from "../../../i18n/messages";
import { installedWallets } from "../../../wallet/discovery";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

/** Says before a choice is made that this browser cannot sign it. A wallet that announces itself late ends that. */
export function NoWalletNotice({ proposalId }: { proposalId: string }) {
  const [hasWallet, setHasWallet] = useState(() => installedWallets().length > 0);
  useLayoutEffect(() => {
    const found = () => setHasWallet(true);
    addEventListener("eip6963:announceProvider", found);
    return () => removeEventListener("eip6963:announceProvider", found);
  }, []);
  return hasWallet ? null : (
    <Notice remedy={<CopyButton value={`${location.origin}/p/${proposalId}#vote`} label={text("no-wallet.copy")} />}>
      {text("no-wallet")}
    </Notice>
  );
}
