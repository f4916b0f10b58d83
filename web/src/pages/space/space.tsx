import type { PageProps } from "../../shell/router";
import { SpaceLayout } from "./layout";
import { ProposalList } from "./proposal-list";

/** The main page of a space, which lists its proposals. */
export default function SpacePage({ params: { slug = "" }, query }: PageProps) {
  return (
    <div class="space-page">
      <SpaceLayout slug={slug} tab="proposals">
        {(context) => (
          <>
            {context.kind.summary}
            <ProposalList context={context} query={query} />
          </>
        )}
      </SpaceLayout>
    </div>
  );
}
