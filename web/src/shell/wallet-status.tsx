import { useEffect } from "preact/hooks";
import { account } from "../api/account/session";
import { signOut } from "../api/account/sign-out";
import { ActionButton } from "../components/form/action-button";
import { toast } from "../components/overlay/toast";
import { Notice } from "../components/page/notice";
import { describeError } from "../i18n/errors";
import { messages } from "../i18n/messages";
import { shortAddress } from "../i18n/names";
import { useStore } from "../store";
import { announcedCount } from "../wallet/discovery";
import { signInWithWallet } from "../wallet/sign-in";
import { connectedWallet, reconnect, type Wallet } from "../wallet/wallet";

const text = messages<typeof import("../i18n/wallet-questions.en.json")>("wallet-questions");

const short = (address: string) => <bdi>{shortAddress(address)}</bdi>;

/** The wallet's address in the header, or a warning if the session belongs to another address. */
export default function WalletStatus() {
  const signedIn = useStore(account)?.wallet;
  const selected = useStore(connectedWallet);
  useEffect(() => {
    void reconnect();
    return announcedCount.watch(reconnect);
  }, []);
  if (signedIn && selected && selected.address !== signedIn.address) {
    return <OtherAddressNotice selected={selected} {...signedIn} />;
  }
  const address = (selected ?? signedIn)?.address;
  return address ? (
    <span class="header-address quiet" title={address}>
      {short(address)}
    </span>
  ) : null;
}

function OtherAddressNotice({ selected, address, chainId }: { selected: Wallet; address: string; chainId: number }) {
  useEffect(() => {
    document.body.classList.add("has-other-address");
    return () => document.body.classList.remove("has-other-address");
  }, []);
  const change = async () => {
    await signOut();
    // Uses a toast, because signing out has unmounted the button that would show the error.
    await signInWithWallet(selected, chainId).catch((failure) => toast(describeError(failure), "danger"));
  };
  return (
    <div class="other-address" role="alert">
      <Notice
        remedy={
          <ActionButton kind="small primary" onPress={change}>
            {text("other.switch")}
          </ActionButton>
        }
      >
        <p>{text.with("other", { selected: short(selected.address), address: short(address) })}</p>
      </Notice>
    </div>
  );
}
