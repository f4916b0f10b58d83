import { useGet } from "../../api/queries";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Section } from "../../components/page/page";
import { VoteCard } from "../../connected/vote-card";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/showcase.en.json")>("showcase");

/** Lists the open votes on the guests' start page, if this installation serves a single organisation. */
export default function OpenVotes({ spaceId }: { spaceId: string }) {
  const open = useGet("/api/v1/proposals", { query: { spaceId, state: "ACTIVE", sort: "endsAt", limit: 6 } });
  return open.data?.items.length === 0 ? null : (
    <Section title={text("open")}>
      <Await of={open} fallback={<Skeleton rows={3} lines={3} />}>
        {({ items }) => (
          <ul class="cards two">
            {items.map((vote) => (
              <li key={vote.id}>
                <VoteCard {...vote} hidesState />
              </li>
            ))}
          </ul>
        )}
      </Await>
    </Section>
  );
}
