import { useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Schemas } from "../../../../api/types";
import { ActionButton } from "../../../../components/form/action-button";
import { ListItem } from "../../../../components/list/list-item";
import { Await } from "../../../../components/loading/await";
import { Skeleton } from "../../../../components/loading/skeleton";
import { CopyButton } from "../../../../components/text/copy-button";
import { formatDate } from "../../../../i18n/dates";
import { messages } from "../../../../i18n/messages";
import { useLoaded } from "../../../verify/use-loaded";
import { daysOf } from "./audit-period";
import { LinkPreview } from "./link-preview";

const text = messages<typeof import("../../../../i18n/auditor.en.json")>("auditor");

const ROUTE = "/api/v1/spaces/{spaceId}/auditor-links";

interface Props {
  spaceId: string;
  zone: string | null | undefined;
  /** For a vote or meeting, only its one link is listed. For a period or null, all links are. */
  scope: Schemas["AuditScope"] | null;
}

/** Previews and creates an auditor's link, and lists and revokes the existing ones. */
export function AuditorLinks({ spaceId, zone, scope }: Props) {
  const path = { spaceId };
  const subjectId = scope?.voteId ?? scope?.meetingId;
  const links = useLoaded(async () => (await api.get(ROUTE, { path })).data.items, spaceId);
  const [createdLink, setCreatedLink] = useState<{ scope: string; address: string } | null>(null);
  const [hasEnded, setEnded] = useState(false);
  const shown = links.data?.filter(({ id }) => !subjectId || id === subjectId) ?? [];
  const isOffered =
    scope && links.data && createdLink?.scope !== JSON.stringify(scope) && !(subjectId && shown.length > 0);
  const createLink = async (body: Schemas["AuditScope"]) => {
    const { data } = await api.post(ROUTE, { path, body });
    setCreatedLink({ scope: JSON.stringify(body), address: location.origin + data.path });
    setEnded(false);
    links.reload();
  };
  const revokeLink = async (linkId: string) => {
    await api.delete(`${ROUTE}/{linkId}`, { path: { spaceId, linkId } });
    setCreatedLink(null);
    setEnded(true);
    links.reload();
  };
  return (
    <>
      <div class="stack" role="status">
        {hasEnded && <p>{text("link.ended")}</p>}
        {createdLink && (
          <>
            <p>{text("link.once")}</p>
            <code class="secret" dir="ltr">
              {createdLink.address}
            </code>
            <CopyButton value={createdLink.address} />
          </>
        )}
      </div>
      {isOffered && <LinkPreview spaceId={spaceId} scope={scope} onMake={() => createLink(scope)} />}
      <Await of={links} fallback={<Skeleton rows={1} />}>
        {() =>
          shown.map(({ id, kind, title, period, expiresAt }) => (
            <ListItem
              key={id}
              actions={
                <ActionButton kind="danger" onPress={() => revokeLink(id)}>
                  {text("link.end")}
                </ActionButton>
              }
            >
              <p dir="auto">
                <strong>{period ? text("period", daysOf(period, zone)) : title}</strong>
              </p>
              <p class="facts">
                <span>{text(`kind.${kind}`)}</span>
                <span>{text("link.until", { date: formatDate(new Date(expiresAt)) })}</span>
              </p>
            </ListItem>
          ))
        }
      </Await>
    </>
  );
}
