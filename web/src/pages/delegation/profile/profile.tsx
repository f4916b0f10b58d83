import { useState } from "preact/hooks";
import { account } from "../../../api/account/session";
import { usePerson } from "../../../api/lookups";
import { useSpaceOverview } from "../../../api/space-overview";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Page } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { isAddress, shortAddress } from "../../../i18n/names";
import type { PageProps } from "../../../shell/router";
import { useStore } from "../../../store";
import { VotingRecord } from "./voting-record";

const text = messages<typeof import("../../../i18n/voting-record.en.json")>("voting-record");

const TokenProfile = lazy(
  () => import("../token/token-profile"),
  ["token-delegates", "voting-record"],
  <Skeleton />,
  "at-once",
);

/** The profile of a delegate in a space. `who` is an account's id or, in a token space, a wallet address. */
export default function DelegateProfilePage({ params: { slug = "", who = "" } }: PageProps) {
  const overview = useSpaceOverview(slug);
  const isId = /^[\da-f-]{36}$/i.test(who);
  const [holderId, setHolderId] = useState<string | null>(null);
  const person = usePerson(isId ? who : holderId);
  const space = overview.data?.space;
  const back = space && (
    <a href={`/s/${slug}/${space.token ? "delegates" : "members"}`} dir="auto">
      {space.name}
    </a>
  );
  const address = isId ? person?.wallet?.address : who;
  const name = !person?.wallet && isAddress(address) ? address : person?.displayName;
  const title = shortAddress(name ?? text("title"));
  return (
    <Page title={title} above={back ?? "\u00a0"} narrow>
      <Await of={overview} fallback={<Skeleton rows={6} lines={3} />}>
        {({ space, membership, settings: { settings } }) => {
          if (settings.token && address) {
            return <TokenProfile space={space} token={settings.token} address={address} onFound={setHolderId} />;
          }
          return isId ? (
            <VotingRecord space={space} userId={who}>
              {person && <MemberLinks person={person} slug={slug} canGive={!!membership && !space.token} />}
            </VotingRecord>
          ) : (
            <p>{text("unknown")}</p>
          );
        }}
      </Await>
    </Page>
  );
}

function MemberLinks({ person, slug, canGive }: { person: Schemas["PublicAccount"]; slug: string; canGive: boolean }) {
  const isMe = useStore(account)?.id === person.id;
  return (
    <p class="row">
      {canGive && !isMe && <ButtonLink label={text("give")} href={`/s/${slug}/vote/give?to=${person.id}`} />}
      <a href={`/u/${person.handle}?space=${slug}`} dir="ltr">
        @{person.handle}
      </a>
    </p>
  );
}
