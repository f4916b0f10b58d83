import { RequireSignIn } from "../../../account/require-sign-in";
import { useSpace } from "../../../api/lookups";
import { useMembership } from "../../../api/membership";
import { useGet } from "../../../api/queries";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import type { PageProps } from "../../../shell/router";
import { isSameScope, scopeFromQuery } from "../scope";
import { MembersOnlyNotice, RedirectToDelegates } from "../voting-power/delegation-help";
import { DelegationForm } from "./delegation-form";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");

/**
 * The page that delegates the user's vote. `?proposal=` or `?topic=` presets the scope, and `?to=` the delegate's id.
 */
export default function DelegatePage({ params: { slug = "" }, query }: PageProps) {
  return (
    <RequireSignIn title={text("give.title")} why={text("only-members")}>
      {() => <DelegationEditor slug={slug} query={query} />}
    </RequireSignIn>
  );
}

function DelegationEditor({ slug, query }: { slug: string; query: URLSearchParams }) {
  const space = useSpace(slug);
  const { member, isKnown } = useMembership(slug);
  const given = useGet(member ? "/api/v1/spaces/{idOrSlug}/delegations" : null, { path: { idOrSlug: slug } });
  const scope = scopeFromQuery(query);
  if (space?.token) {
    return <RedirectToDelegates slug={slug} />;
  }
  return (
    <Page
      title={text("give.title")}
      above={
        <a href={`/s/${slug}/vote`} dir="auto">
          {space?.name ?? text("back")}
        </a>
      }
      lead={text("give.lead")}
      narrow
    >
      {isKnown && !member ? (
        <MembersOnlyNotice />
      ) : (
        <Await of={given} fallback={<Skeleton rows={6} lines={3} />}>
          {({ spaceId, items }) => {
            const currentDelegation = items.find((set) => isSameScope(set.scope, scope));
            const to = query.get("to");
            const people = to ? [{ id: to, percent: 100 }] : (currentDelegation?.delegates ?? []).map(toShare);
            return (
              <DelegationForm slug={slug} spaceId={spaceId} sets={items} scope={scope} initialDelegates={people} />
            );
          }}
        </Await>
      )}
    </Page>
  );
}

function toShare({ delegateId, basisPoints }: { delegateId: string; basisPoints: number }) {
  return { id: delegateId, percent: basisPoints / 100 };
}
