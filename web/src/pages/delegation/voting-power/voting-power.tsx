import { account } from "../../../api/account/session";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ButtonLink } from "../../../components/form/button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import type { Loaded } from "../../../loaded";
import type { PageProps } from "../../../shell/router";
import { useStore } from "../../../store";
import { SpaceLayout } from "../../space/layout";
import type { SpaceContext } from "../../space/space-context";
import { DelegationHelp, MembersOnlyNotice, RedirectToDelegates } from "./delegation-help";
import { GivenDelegations } from "./given-delegations";
import { ReceivedDelegations } from "./received-delegations";
import { WeightCard } from "./weight-card";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");

/** The page about the user's voting power in a space: their weight, and the delegations given and received. */
export default function VotingPowerPage({ params: { slug = "" } }: PageProps) {
  return (
    <SpaceLayout slug={slug} tab="vote">
      {(context) =>
        context.space.token ? (
          <RedirectToDelegates slug={slug} />
        ) : context.member ? (
          <VotingPower context={context} member={context.member} />
        ) : (
          <MembersOnlyNotice />
        )
      }
    </SpaceLayout>
  );
}

function VotingPower({ context, member }: { context: SpaceContext; member: Schemas["OwnSpace"] }) {
  const { space } = context;
  const path = { idOrSlug: space.id };
  const given = useGet("/api/v1/spaces/{idOrSlug}/delegations", { path });
  const userId = useStore(account)?.id ?? "";
  const power = useGet("/api/v1/spaces/{idOrSlug}/power/{userId}", {
    path: { ...path, userId },
    query: { explain: true },
  });
  if (isLoading(given) || isLoading(power)) {
    return <Skeleton rows={6} lines={3} />;
  }
  return (
    <div class="columns">
      <div>
        <Section
          title={text("given")}
          more={<ButtonLink kind="small" label={text("give")} href={`/s/${space.slug}/vote/give`} />}
        >
          <Await of={given} fallback={<Skeleton rows={1} lines={3} />}>
            {({ items }) =>
              items.length > 0 ? (
                <GivenDelegations space={space} sets={items} reload={given.reload} />
              ) : (
                <p class="quiet">{text("given.none")}</p>
              )
            }
          </Await>
        </Section>

        <Await of={power} fallback={<Skeleton rows={2} />}>
          {({ delegated }) => <ReceivedDelegations space={space} from={delegated?.receivedFrom ?? []} />}
        </Await>
      </div>
      <div class="stack section">
        <WeightCard own={member.weight} power={power.data} scale={space} />
        <DelegationHelp settings={context.settings.settings} />
      </div>
    </div>
  );
}

function isLoading({ data, problem }: Loaded<unknown>): boolean {
  return data === null && problem === null;
}
