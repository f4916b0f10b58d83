import { ReauthDialog } from "../../../account/recent-sign-in";
import type { Account } from "../../../api/account/session";
import { useGet } from "../../../api/queries";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { EmailSection } from "./email-section";
import { AccountSettingsLayout } from "./layout";
import { LinkedIdentities } from "./linked-identities";
import { PasskeysSection } from "./passkeys-section";
import { PasswordSection } from "./password-section";
import { SecondFactorSection } from "./second-factor-section";

const WalletSections = lazy(() => import("./wallet-sections"), ["settings", "wallet-account"], <Skeleton rows={2} />);

/** The settings page for signing in: e-mail address, password, passkeys, second factors and linked identities. */
export default function SignInMethodsPage() {
  return (
    <AccountSettingsLayout part="sign-in">
      {(user) =>
        user.wallet ? (
          <WalletSections wallet={user.wallet} />
        ) : (
          <>
            <EmailSection />
            <PasswordSection handle={user.handle} />
            <SecondFactors user={user} />
            <LinkedIdentities />
            <ReauthDialog />
          </>
        )
      }
    </AccountSettingsLayout>
  );
}

/** Passkeys count as second factors, so a change to them reloads the second-factor section. */
function SecondFactors({ user }: { user: Account }) {
  const factors = useGet("/api/v1/auth/second-factors");
  return (
    <>
      <PasskeysSection user={user} onChange={factors.reload} />
      <SecondFactorSection user={user} factors={factors} />
    </>
  );
}
