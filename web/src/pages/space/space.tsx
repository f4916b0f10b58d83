import { lazy } from "../../components/loading/lazy";
import { Skeleton } from "../../components/loading/skeleton";
import type { PageProps } from "../../shell/router";
import { SpaceLayout } from "./layout";
import { ProposalList } from "./proposal-list";

const TokenCard = lazy(
  () => import("../../connected/token-card"),
  ["problems", "token-space"],
  <Skeleton rows={1} lines={3} />,
  "at-once",
);

/** The main page of a space, which lists its proposals. */
export default function SpacePage({ params: { slug = "" }, query }: PageProps) {
  return (
    <div class="space-page">
      <SpaceLayout slug={slug} tab="proposals">
        {(context) => (
          <>
            {context.space.token && (
              <div class="token-summary">
                <TokenCard {...context.space.token} />
              </div>
            )}
            <ProposalList context={context} query={query} />
          </>
        )}
      </SpaceLayout>
    </div>
  );
}
