// The section for second factors: the authenticator app and the recovery codes.
import { useState } from "preact/hooks";
import { withRecentSignIn } from "../../../account/recent-sign-in";
import { RecoveryCodesDialog } from "../../../account/recovery-codes-dialog";
import type { Account } from "../../../api/account/session";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ListItem } from "../../../components/list/list-item";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import type { Loaded } from "../../../loaded";

const AuthenticatorDialog = lazy(() => import("./authenticator-dialog"), [], null);

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** Warn when fewer recovery codes are left. */
const LOW_CODE_COUNT = 3;

interface Props {
  user: Account;
  factors: Loaded<Schemas["SecondFactors"]>;
}

export function SecondFactorSection({ user, factors }: Props) {
  const [secret, setSecret] = useState<Schemas["NewAuthenticatorApp"] | null>(null);
  const [codes, setCodes] = useState<readonly string[]>([]);
  const requestSecret = async () => (await api.post("/api/v1/auth/second-factors/authenticator-app")).data;
  const startAuthenticatorSetup = () => withRecentSignIn(requestSecret).then(setSecret);
  const remove = async () => {
    const ask = { title: text("app.remove"), body: text("app.remove.body"), action: text("remove"), isDangerous: true };
    if (await confirm(ask)) {
      await withRecentSignIn(() => api.delete("/api/v1/auth/second-factors/authenticator-app"));
      factors.reload();
    }
  };
  const renewRecoveryCodes = async () => {
    const ask = { title: text("codes.new"), body: text("codes.new.body"), action: text("codes.make") };
    if (await confirm(ask)) {
      const made = await withRecentSignIn(() => api.post("/api/v1/auth/second-factors/recovery-codes"));
      setCodes(made?.data.recoveryCodes ?? []);
      factors.reload();
    }
  };
  const onAuthenticatorAdded = (newCodes: readonly string[]) => {
    setSecret(null);
    setCodes(newCodes);
    toast(text("app.added"));
    factors.reload();
  };
  return (
    <Section title={text("second")}>
      <p class="quiet">{text("second.hint")}</p>
      <Await of={factors} fallback={<Skeleton rows={2} />}>
        {({ authenticatorApp, passkeys, recoveryCodesLeft }) => (
          <ul class="cards">
            <li>
              <ListItem
                actions={
                  <>
                    <ActionButton kind="small" onPress={startAuthenticatorSetup}>
                      {text(authenticatorApp ? "app.replace" : "app.add")}
                    </ActionButton>
                    {authenticatorApp && (
                      <ActionButton kind="small danger" onPress={remove}>
                        {text("remove")}
                      </ActionButton>
                    )}
                  </>
                }
              >
                <div class="row">
                  <h3>{text("app")}</h3>
                  <Badge tone={authenticatorApp ? "good" : "quiet"}>{text(authenticatorApp ? "on" : "off")}</Badge>
                </div>
              </ListItem>
            </li>
            {(authenticatorApp || passkeys > 0) && (
              <li>
                <ListItem
                  actions={
                    <ActionButton kind="small" onPress={renewRecoveryCodes}>
                      {text("codes.make")}
                    </ActionButton>
                  }
                >
                  <h3>{text("codes")}</h3>
                  <p class={recoveryCodesLeft < LOW_CODE_COUNT ? "error" : "quiet small"}>
                    {text("codes.left", { count: recoveryCodesLeft })}
                  </p>
                </ListItem>
              </li>
            )}
          </ul>
        )}
      </Await>
      {secret && <AuthenticatorDialog secret={secret} onDone={onAuthenticatorAdded} onClose={() => setSecret(null)} />}
      {codes.length > 0 && <RecoveryCodesDialog codes={codes} handle={user.handle} onClose={() => setCodes([])} />}
    </Section>
  );
}
