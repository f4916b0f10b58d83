import { useState } from "preact/hooks";
import { api } from "../../../api/client";
import { invitationLink } from "../../../api/invitation-link";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Button } from "../../../components/form/button";
import { CopyButton } from "../../../components/text/copy-button";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/space-onboarding.en.json")>("space-onboarding");

/** Creates or shows the space's open invitation link, to copy or share. */
export function ShareLink({ space }: { space: Schemas["Space"] }) {
  const path = { idOrSlug: space.id };
  const pending = useGet("/api/v1/spaces/{idOrSlug}/invitations", { path, query: { state: "PENDING", limit: 100 } });
  const [made, setMade] = useState<string>();
  const token = made ?? pending.data?.items.find(({ kind }) => kind === "LINK")?.token;
  const make = async () => {
    const body = { openLink: true, role: "MEMBER", validDays: 90 } as const;
    const { data } = await api.post("/api/v1/spaces/{idOrSlug}/invitations", { path, body });
    setMade(data.token);
  };
  if (token === undefined) {
    return <ActionButton onPress={make}>{text("link.make")}</ActionButton>;
  }
  const address = invitationLink(token);
  return (
    <div class="stack">
      <code class="address" dir="ltr">
        {address}
      </code>
      <div class="row">
        <CopyButton value={address} label={text("link.copy")} />
        {"share" in navigator && (
          <Button
            kind="small"
            label={text("link.share")}
            onClick={() => navigator.share({ title: space.name, url: address }).catch(() => {})}
          />
        )}
      </div>
      <p class="quiet small">{text("link.hint")}</p>
    </div>
  );
}
