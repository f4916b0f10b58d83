import { useListedSpace } from "../../../api/lookups";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Section } from "../../../components/page/page";
import { RelativeTime } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** Lists the user's unpublished drafts, if there are any. */
export function DraftList({ spaceId }: { spaceId?: string }) {
  const { data } = useGet("/api/v1/proposals", { query: { authorId: "me", state: "DRAFT", spaceId, limit: 20 } });
  return data && data.items.length > 0 ? (
    <Section title={text("drafts")}>
      <ul class="cards">
        {data.items.map((draft) => (
          <li key={draft.id}>
            <DraftCard draft={draft} />
          </li>
        ))}
      </ul>
    </Section>
  ) : null;
}

function DraftCard({ draft: { id, title, spaceId, createdAt } }: { draft: Schemas["ProposalSummary"] }) {
  return (
    <div class="card">
      <h3 dir="auto">
        <a href={`/write/${id}`}>{title}</a>
      </h3>
      <p class="facts">
        <span dir="auto">{useListedSpace(spaceId)?.name ?? "\u00a0"}</span>
        <span>{text.with("begun", { when: <RelativeTime at={createdAt} /> })}</span>
      </p>
    </div>
  );
}
