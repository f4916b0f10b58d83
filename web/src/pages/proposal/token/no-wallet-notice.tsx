import { Notice } from "../../../components/page/notice";
import { CopyButton } from "../../../components/text/copy-button";
import { messages } from "../../../i18n/messages";
import { useStore } from "../../../store";
import { AppLinks } from "../../../wallet/app-links";
import { announcedCount, installedWallets } from "../../../wallet/discovery";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

/** Warns that this browser has no crypto wallet. Disappears if a wallet extension registers later. */
export function NoWalletNotice({ proposalId }: { proposalId: string }) {
  useStore(announcedCount);
  return installedWallets().length > 0 ? null : (
    <Notice
      remedy={
        <>
          <AppLinks />
          <CopyButton value={`${location.origin}/p/${proposalId}#vote`} label={text("no-wallet.copy")} />
        </>
      }
    >
      {text("no-wallet")}
    </Notice>
  );
}
