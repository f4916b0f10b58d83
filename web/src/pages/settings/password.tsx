import { FirstPassword } from "../../account/first-password";
import { NewPassword } from "../../account/new-password";
import { CurrentPassword } from "../../account/recently";
import { api } from "../../api/client";
import { useGet } from "../../api/use";
import { FormButton } from "../../parts/form/form-button";
import { Entry } from "../../parts/list/entry";
import { Section } from "../../parts/page/page";
import { toast } from "../../parts/window/toast";
import { words } from "../../words/words";

const text = words<typeof import("../../words/settings.en.json")>("settings");

/** Changes the password, or sets the first one. */
export function Password({ handle }: { handle: string }) {
  const send = async ({ currentPassword = "", newPassword = "" }) => {
    await api.post("/api/v1/auth/change-password", { body: { currentPassword, newPassword } });
    toast(text("password.changed"));
  };
  const state = useGet("/api/v1/auth/password");
  if (state.data?.exists === false) {
    return (
      <Section title={text("password")}>
        <Entry actions={<FirstPassword onDone={state.again} />}>
          <p class="quiet">{text("password.missing")}</p>
        </Entry>
      </Section>
    );
  }
  return (
    <Section title={text("password")}>
      <Entry
        actions={
          <FormButton
            label={text("password.change")}
            title={text("password.change")}
            action={text("password.save")}
            onSend={send}
          >
            {/* So that password managers know whose password it is. */}
            <input type="text" name="username" autocomplete="username" value={handle} hidden readOnly />
            <CurrentPassword autofocus />
            <NewPassword name="newPassword" label={text("password.new")} />
            <p class="quiet small">
              {text("password.none")} <a href="/forgot-password">{text("password.forgot")}</a>
            </p>
          </FormButton>
        }
      >
        <p class="quiet">{text("password.hint")}</p>
      </Entry>
    </Section>
  );
}
