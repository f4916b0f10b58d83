import "../../common";
import { deviceOf } from "../../account/device";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { useList } from "../../api/use";
import { Press } from "../../parts/form/press";
import { Entry } from "../../parts/list/entry";
import { List } from "../../parts/list/list";
import { Section } from "../../parts/page/page";
import { Badge } from "../../parts/text/badge";
import { confirm } from "../../parts/window/dialog";
import { toast } from "../../parts/window/toast";
import { words } from "../../words/words";
import { Settings } from "./frame";
import { LastUse } from "./last-use";
import { Programs } from "./programs";

const text = words<typeof import("../../words/settings.en.json")>("settings");

/** Where I am signed in, and which programs may act for me. */
export default function Devices() {
  return (
    <Settings part="devices">
      {() => (
        <>
          <Sessions />
          <Programs />
        </>
      )}
    </Settings>
  );
}

function Sessions() {
  const sessions = useList("/api/v1/auth/sessions");
  const endOthers = async () => {
    const ask = { title: text("sessions.end"), body: text("sessions.end.body"), action: text("sessions.end.do") };
    if (await confirm(ask)) {
      await api.delete("/api/v1/auth/sessions");
      toast(text("sessions.ended"));
      sessions.again();
    }
  };
  return (
    <Section
      title={text("sessions")}
      more={
        <Press kind="small" onPress={endOthers}>
          {text("sessions.end")}
        </Press>
      }
    >
      <List of={sessions} keyOf={({ id }) => id} empty={null}>
        {(session) => <Session session={session} onEnd={sessions.again} />}
      </List>
    </Section>
  );
}

function Session({ session, onEnd }: { session: Schemas["Session"]; onEnd(): void }) {
  const { id, current, userAgent, address, lastUsedAt } = session;
  const device = deviceOf(userAgent);
  const end = () => api.delete("/api/v1/auth/sessions/{id}", { path: { id } }).then(onEnd);
  return (
    <Entry
      actions={
        current ? (
          <Badge tone="good">{text("session.this")}</Badge>
        ) : (
          <Press kind="small" onPress={end} about={text("session.end.of", { device })}>
            {text("session.end")}
          </Press>
        )
      }
    >
      <h3 dir="auto">{device}</h3>
      <p class="quiet small">
        <bdi>{address}</bdi> · <LastUse at={lastUsedAt} />
      </p>
    </Entry>
  );
}
