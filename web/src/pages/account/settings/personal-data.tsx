import type { Account } from "../../../api/account/session";
import { api } from "../../../api/client";
import { saveFile } from "../../../components/file/save-file";
import { ActionButton } from "../../../components/form/action-button";
import { ListItem } from "../../../components/list/list-item";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { CloseAccountSection } from "./close-account";
import { AccountSettingsLayout } from "./layout";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** The settings page that downloads the user's personal data or closes the account. */
export default function PersonalDataPage() {
  return (
    <AccountSettingsLayout part="data">
      {(user) => (
        <>
          <DownloadSection user={user} />
          <CloseAccountSection user={user} />
        </>
      )}
    </AccountSettingsLayout>
  );
}

function DownloadSection({ user }: { user: Account }) {
  const load = async () => {
    const file = await api.file("/api/v1/users/me/data");
    saveFile(file.name ? file : new File([file], `${user.handle}.zip`, { type: "application/zip" }));
  };
  return (
    <Section title={text("download")}>
      <ListItem actions={<ActionButton onPress={load}>{text("download.do")}</ActionButton>}>
        <p>{text("download.hint")}</p>
      </ListItem>
    </Section>
  );
}
