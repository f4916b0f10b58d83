import { account } from "../../../api/account/session";
import { useGet, useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { PagedList } from "../../../components/list/paged-list";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Page, Section } from "../../../components/page/page";
import { Avatar } from "../../../components/picture/avatar";
import { Badge } from "../../../components/text/badge";
import { formatMonth } from "../../../i18n/dates";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import type { PageProps } from "../../../shell/router";
import { useStore } from "../../../store";
import { ProposalCard } from "./proposal-card";
import { SpaceMembership } from "./space-membership";

const text = messages<typeof import("../../../i18n/person.en.json")>("person");

/** The public profile of a person, with their proposals. `?space=` adds their membership in that space. */
export default function PublicProfilePage({ params: { handle = "" }, query }: PageProps) {
  const people = useGet("/api/v1/users", { query: { handle } });
  const person = people.data?.items[0];
  // The API rejects a malformed handle; treat that as not found.
  const isMisspelled = (people.problem as DisplayError | null)?.code === "malformed-request";
  if ((people.data && !person) || isMisspelled) {
    return <Page title={text("nobody")} lead={text("nobody.hint")} narrow />;
  }
  return person ? (
    <Profile person={person} space={query.get("space")} />
  ) : (
    <Page title={"\u00a0"} narrow>
      <Await of={people} fallback={<Skeleton rows={6} lines={3} />}>
        {() => null}
      </Await>
    </Page>
  );
}

function Profile({ person, space }: { person: Schemas["PublicAccount"]; space: string | null }) {
  const isMe = useStore(account)?.id === person.id;
  const proposals = useList("/api/v1/proposals", { query: { authorId: person.id } });
  const proposalsSection = proposals.data?.length !== 0 && (
    <Section title={text("proposals")}>
      <PagedList of={proposals} lines={3} empty={null}>
        {(vote) => <ProposalCard vote={vote} />}
      </PagedList>
    </Section>
  );
  return (
    <Page
      title={shortAddress(person.displayName)}
      above={<Avatar id={person.id} name={person.displayName} picture={person.avatar} size="large" />}
      lead={
        <span class="row">
          <bdi dir="ltr">@{person.handle}</bdi>
          {person.wallet && <code dir="ltr">{person.wallet.address}</code>}
          <span>{text("since", { date: formatMonth(new Date(person.createdAt)) })}</span>
          {person.status !== "ACTIVE" && <Badge>{text(`status.${person.status}`)}</Badge>}
        </span>
      }
      actions={isMe && <ButtonLink label={text("edit")} href="/me/settings" />}
      narrow
    >
      {space ? (
        <SpaceMembership person={person} slug={space} isMe={isMe}>
          {proposalsSection}
        </SpaceMembership>
      ) : (
        proposalsSection
      )}
    </Page>
  );
}
