import { api } from "../../../../api/client";
import type { Problem } from "../../../../api/problem";
import type { Schemas } from "../../../../api/types";
import { ActionButton } from "../../../../components/form/action-button";
import { Await } from "../../../../components/loading/await";
import { Skeleton } from "../../../../components/loading/skeleton";
import { Disclosure } from "../../../../components/page/disclosure";
import { Notice } from "../../../../components/page/notice";
import { formatDate } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { useLoaded } from "../../../verify/use-loaded";
import { daysOf, itemsOf } from "./audit-period";

const text = messages<typeof import("../../../../i18n/auditor.en.json")>("auditor");

interface Props {
  spaceId: string;
  scope: Schemas["AuditScope"];
  onMake(): Promise<void>;
}

/** Previews what an auditor's link would reveal, with the button that creates it. */
export function LinkPreview({ spaceId, scope, onMake }: Props) {
  const preview = useLoaded(
    async () =>
      (await api.post("/api/v1/spaces/{spaceId}/auditor-links/preview", { path: { spaceId }, body: scope })).data,
    JSON.stringify(scope),
  );
  if ((preview.problem as Problem | null)?.code === "malformed-request") {
    return <Notice>{text("link.too-long")}</Notice>;
  }
  return (
    <Await of={preview} fallback={<Skeleton rows={1} lines={3} />}>
      {(audit) => (
        <>
          <div class="prose">
            <p>{text("link.shows", { date: formatDate(new Date(audit.expiresAt)) })}</p>
            <ul>
              <li>{text(`link.shows.${audit.kind}`, { space: audit.space.name })}</li>
              <li>{text("link.shows.voters")}</li>
              <li>{text("link.shows.ballots")}</li>
              <li>{text("link.shows.changes", daysOf(audit.period, audit.space.timeZone))}</li>
            </ul>
            <p>{text("link.hides")}</p>
            {audit.kind === "PERIOD" && Date.parse(audit.period.until) > Date.now() && <p>{text("link.grows")}</p>}
          </div>
          {audit.kind === "PERIOD" && <Contents audit={audit} />}
          <div class="row">
            <ActionButton
              onPress={onMake}
              errorText={({ code }) => (code === "state-conflict" ? text("link.too-many") : null)}
            >
              {text("link.make")}
            </ActionButton>
          </div>
        </>
      )}
    </Await>
  );
}

function Contents({ audit }: { audit: Schemas["Audit"] }) {
  return (
    <Disclosure title={text("period.counts", { meetings: audit.meetings.length, votes: audit.votes.length })}>
      {() => (
        <ul class="stack tight">
          {itemsOf(audit).map(({ id, title, at }) => (
            <li key={id}>
              <bdi>{title}</bdi>{" "}
              <span class="quiet small">{formatDate(new Date(at), audit.space.timeZone ?? undefined)}</span>
            </li>
          ))}
        </ul>
      )}
    </Disclosure>
  );
}
