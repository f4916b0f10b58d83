import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { ListItem } from "../../../components/list/list-item";
import { PagedList } from "../../../components/list/paged-list";
import { confirm } from "../../../components/overlay/dialog";
import { Section } from "../../../components/page/page";
import { Badge } from "../../../components/text/badge";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { LastUsed } from "./last-used";
import { NewApiTokenDialog } from "./new-api-token-dialog";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

/** The section that lists, creates and revokes the user's API tokens. */
export function ApiTokensSection() {
  const tokens = useList("/api/v1/users/me/tokens");
  const [isAdding, setAdding] = useState(false);
  return (
    <Section title={text("programs")}>
      <p class="quiet">
        {text("programs.hint")} <a href="/docs">{text("programs.docs")}</a>
      </p>
      <PagedList of={tokens} empty={null}>
        {(token) => <ApiTokenCard token={token} onRevoke={tokens.reload} />}
      </PagedList>
      <Button label={text("token.add")} onClick={() => setAdding(true)} />
      {isAdding && <NewApiTokenDialog onCreated={tokens.reload} onClose={() => setAdding(false)} />}
    </Section>
  );
}

function ApiTokenCard({ token, onRevoke }: { token: Schemas["ProgramToken"]; onRevoke(): void }) {
  const { id, name, scope, expiresAt, lastUsedAt } = token;
  const revoke = async () => {
    const ask = {
      title: text("token.revoke.title", { name }),
      body: text("token.revoke.body"),
      action: text("token.revoke"),
      isDangerous: true,
    };
    if (await confirm(ask)) {
      await api.delete("/api/v1/users/me/tokens/{id}", { path: { id } });
      onRevoke();
    }
  };
  return (
    <ListItem
      actions={
        <ActionButton kind="small danger" onPress={revoke}>
          {text("token.revoke")}
        </ActionButton>
      }
    >
      <h3 dir="auto">{name}</h3>
      <p class="row small">
        <Badge tone={scope === "MANAGE" ? "accent" : "info"}>{text(`scope.${scope}`)}</Badge>
        <span class="quiet">
          {text("token.until", { date: formatDate(new Date(expiresAt)) })} · <LastUsed at={lastUsedAt} />
        </span>
      </p>
    </ListItem>
  );
}
