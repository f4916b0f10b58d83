import { deviceNameOf } from "../../../account/device-name";
import { api } from "../../../api/client";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ListItem } from "../../../components/list/list-item";
import { PagedList } from "../../../components/list/paged-list";
import { confirm } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { Badge } from "../../../components/text/badge";
import { messages } from "../../../i18n/messages";
import { ApiTokensSection } from "./api-tokens-section";
import { LastUsed } from "./last-used";
import { AccountSettingsLayout } from "./layout";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** The settings page that lists the user's sessions and API tokens. */
export default function DevicesPage() {
  return (
    <AccountSettingsLayout part="devices">
      {(user) => (
        <>
          <SessionsSection />
          {!user.wallet && <ApiTokensSection />}
        </>
      )}
    </AccountSettingsLayout>
  );
}

function SessionsSection() {
  const sessions = useList("/api/v1/auth/sessions");
  const endOthers = async () => {
    const ask = { title: text("sessions.end"), body: text("sessions.end.body"), action: text("sessions.end.do") };
    if (await confirm(ask)) {
      await api.delete("/api/v1/auth/sessions");
      toast(text("sessions.ended"));
      sessions.reload();
    }
  };
  return (
    <Section
      title={text("sessions")}
      more={
        <ActionButton kind="small" onPress={endOthers}>
          {text("sessions.end")}
        </ActionButton>
      }
    >
      <PagedList of={sessions} empty={null}>
        {(session) => <SessionCard session={session} onEnd={sessions.reload} />}
      </PagedList>
    </Section>
  );
}

function SessionCard({ session, onEnd }: { session: Schemas["Session"]; onEnd(): void }) {
  const { id, current, userAgent, address, lastUsedAt } = session;
  const device = deviceNameOf(userAgent);
  const end = () => api.delete("/api/v1/auth/sessions/{id}", { path: { id } }).then(onEnd);
  return (
    <ListItem
      actions={
        current ? (
          <Badge tone="good">{text("session.this")}</Badge>
        ) : (
          <ActionButton kind="small" onPress={end} ariaLabel={text("session.end.of", { device })}>
            {text("session.end")}
          </ActionButton>
        )
      }
    >
      <h3 dir="auto">{device}</h3>
      <p class="quiet small">
        <bdi>{address}</bdi> · <LastUsed at={lastUsedAt} />
      </p>
    </ListItem>
  );
}
