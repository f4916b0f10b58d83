import { useState } from "preact/hooks";
import { api } from "../../api/client";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { ButtonLink } from "../../components/form/button";
import { TextArea } from "../../components/form/field";
import type { FormValues } from "../../components/form/form";
import { FormButton } from "../../components/form/form-button";
import { PersonRow } from "../../components/list/people-table";
import { toast } from "../../components/overlay/toast";
import { Badge } from "../../components/text/badge";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { OfficialBadge } from "../spaces/official-badge";
import { LimitsButton } from "./limits-button";
import { ListingButton } from "./listing-button";
import { RowActions } from "./row-actions";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

/** A space in the operators' list, with buttons to feature, close, reopen or limit it. */
export function SpaceRow({ space: loaded, reload }: { space: Schemas["PlatformSpace"]; reload(): void }) {
  const [space, setSpace] = useState(loaded);
  const { id, slug, name, visibility, members, closed, closedReason, createdAt } = space;
  const path = { spaceId: id };
  const close = async ({ reason = "" }: FormValues) => {
    setSpace((await api.put("/api/v1/operator/spaces/{spaceId}/closure", { path, body: { reason } })).data);
    toast(text("close.done", { name }));
  };
  const reopen = async () => {
    setSpace((await api.delete("/api/v1/operator/spaces/{spaceId}/closure", { path })).data);
    toast(text("reopen.done", { name }));
  };
  const status = (
    <>
      {text(visibility)} {loaded.placement !== "BY_SIZE" && <Badge tone="info">{text(loaded.placement)}</Badge>}{" "}
      <OfficialBadge space={loaded} /> {closed && <Badge tone="danger">{text("is-closed")}</Badge>}{" "}
      <bdi>{closedReason}</bdi>
    </>
  );
  return (
    <PersonRow
      person={
        <>
          <bdi>{name}</bdi>{" "}
          <bdi class="quiet small" dir="ltr">
            {visibility === "PRIVATE" ? `/s/${slug}` : <a href={`/s/${slug}`}>/s/{slug}</a>}
          </bdi>
        </>
      }
      cells={[status, text("members", { count: members }), formatDate(new Date(createdAt))]}
      actions={
        <>
          <ListingButton space={loaded} onSaved={reload} />
          <RowActions name={name}>
            {closed ? (
              <ActionButton kind="small" ariaLabel={text("reopen.of", { name })} onPress={reopen}>
                {text("reopen")}
              </ActionButton>
            ) : (
              <FormButton
                label={text("close")}
                ariaLabel={text("close.of", { name })}
                title={text("close.title", { name })}
                action={text("close")}
                draft={`close/${id}`}
                isDangerous
                onSubmit={close}
              >
                <p>{text("close.what")}</p>
                <TextArea name="reason" label={text("reason")} hint={text("reason.hint")} required maxLength={500} />
              </FormButton>
            )}
            <LimitsButton spaceId={id} name={name} />
            <ButtonLink
              kind="small"
              label={text("history")}
              href={`/operator/audit-log?spaceId=${id}`}
              aria-label={text("history.of", { name })}
            />
          </RowActions>
        </>
      }
    />
  );
}
