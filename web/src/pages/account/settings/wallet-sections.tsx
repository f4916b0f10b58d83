// The sign-in settings of a wallet account: the wallet, and an optional e-mail address for notifications.
import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { EmailField } from "../../../components/form/field";
import { FormButton } from "../../../components/form/form-button";
import { ListItem } from "../../../components/list/list-item";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { useOnPageReturn } from "../../../components/loading/use-on-page-return";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { WalletError } from "../../../wallet/provider";
import { signInWithWallet } from "../../../wallet/sign-in";
import { connect, disconnect } from "../../../wallet/wallet";

const text = messages<typeof import("../../../i18n/wallet-account.en.json")>("wallet-account");
const settings = messages<typeof import("../../../i18n/settings.en.json")>("settings");

interface Props {
  wallet: Schemas["Wallet"];
}

export default function WalletSections({ wallet }: Props) {
  const chain = useGet("/api/v1/chains").data?.items.find(({ id }) => id === wallet.chainId);
  return (
    <>
      <Section title={text("wallet")}>
        <p class="row">
          <code dir="ltr">{wallet.address}</code>
          <bdi>{chain?.name}</bdi>
        </p>
        <p class="quiet">{text("wallet.hint")}</p>
      </Section>
      <NotificationEmailSection wallet={wallet} />
    </>
  );
}

function NotificationEmailSection({ wallet }: Props) {
  const me = useGet("/api/v1/users/me");
  const [pendingEmail, setPendingEmail] = useState<string | null>(null);
  useOnPageReturn(me.reload);
  const change = async ({ email = "" }) => {
    await withRecentSignature(wallet, () =>
      api.put("/api/v1/users/me/email/notifications", { body: { email: email.trim() } }),
    );
    setPendingEmail(email.trim());
  };
  const remove = async () => {
    await withRecentSignature(wallet, () => api.delete("/api/v1/users/me/email/notifications"));
    setPendingEmail(null);
    me.reload();
  };
  return (
    <Section title={settings("address")}>
      <Await of={me} fallback={<Skeleton rows={1} />}>
        {({ notificationEmail: email }) => (
          <ListItem
            actions={
              <>
                <FormButton
                  label={settings(email ? "address.change" : "address.add")}
                  title={settings("address")}
                  action={settings("address.send")}
                  onSubmit={change}
                >
                  <EmailField
                    name="email"
                    label={settings("address.new")}
                    hint={text("address.sign")}
                    autocomplete="email"
                    maxLength={254}
                    required
                    autofocus
                  />
                </FormButton>
                {email && (
                  <ActionButton kind="small" onPress={remove}>
                    {settings("remove")}
                  </ActionButton>
                )}
              </>
            }
          >
            <div role="status">
              <p>{email ? <bdi>{email}</bdi> : settings("address.none")}</p>
              <p class="quiet">{text("address.hint")}</p>
              {pendingEmail !== null && pendingEmail !== email && (
                <p>{settings.with("address.wanted", { address: <bdi>{pendingEmail}</bdi> })}</p>
              )}
            </div>
          </ListItem>
        )}
      </Await>
    </Section>
  );
}

/** Runs `action`. If the server requires a recent sign-in, signs in again with the wallet and retries it. */
async function withRecentSignature(
  { chainId, address }: Schemas["Wallet"],
  action: () => Promise<unknown>,
): Promise<void> {
  try {
    await action();
  } catch (problem) {
    if (!(problem instanceof Problem) || problem.code !== "recent-sign-in-required") {
      throw problem;
    }
    const connected = await connect();
    // A different wallet address would sign in to another account, and the action would change that account.
    if (connected.address !== address) {
      disconnect();
      throw new WalletError("wallet-other-address");
    }
    await signInWithWallet(connected, chainId);
    await action();
  }
}
