import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { ButtonLink } from "../../../components/form/button";
import { ListItem } from "../../../components/list/list-item";
import { toast } from "../../../components/overlay/toast";
import { PersonById } from "../../../connected/person";
import { formatDate } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import { formatShare } from "../../../i18n/numbers";
import { ScopeName, scopeToQuery } from "../scope";

const text = messages<typeof import("../../../i18n/delegation.en.json")>("delegation");
const ALL_BASIS_POINTS = 10_000n;

interface Props {
  space: Pick<Schemas["Space"], "id" | "slug">;
  sets: readonly Schemas["DelegationSet"][];
  reload(): void;
}

/** Lists the delegations that the user has given in a space, with buttons to change or revoke them. */
export function GivenDelegations({ space, sets, reload }: Props) {
  return (
    <ul class="cards">
      {sets.map((set) => (
        <li key={scopeToQuery(set.scope)}>
          <DelegationCard space={space} set={set} reload={reload} />
        </li>
      ))}
    </ul>
  );
}

function DelegationCard({ space, set, reload }: Omit<Props, "sets"> & { set: Schemas["DelegationSet"] }) {
  const revoke = async () => {
    const body = { scope: set.scope, delegates: [] };
    await api.put("/api/v1/spaces/{idOrSlug}/delegations", { path: { idOrSlug: space.id }, body });
    toast(text("taken-back"));
    reload();
    document.querySelector<HTMLElement>("main h1")?.focus({ preventScroll: true });
  };
  return (
    <ListItem
      actions={
        <>
          <ButtonLink
            kind="small"
            label={text("change")}
            href={`/s/${space.slug}/vote/give${scopeToQuery(set.scope)}`}
          />
          <ActionButton kind="small" onPress={revoke}>
            {text("take-back")}
          </ActionButton>
        </>
      }
    >
      <h3 dir="auto">
        <ScopeName of={set.scope} />
      </h3>
      <ul class="delegates">
        {set.delegates.map(({ delegateId, basisPoints }) => (
          <li key={delegateId}>
            <PersonById id={delegateId} />
            <a href={`/s/${space.slug}/delegates/${delegateId}`}>{text("record")}</a>
            {BigInt(basisPoints) < ALL_BASIS_POINTS && (
              <span class="quiet">{text("part", { share: formatShare(BigInt(basisPoints), ALL_BASIS_POINTS) })}</span>
            )}
          </li>
        ))}
      </ul>
      <div class="facts">
        <span>{text("since", { date: formatDate(new Date(set.since)) })}</span>
        {set.expiresAt && <span>{text("until", { date: formatDate(new Date(set.expiresAt)) })}</span>}
      </div>
    </ListItem>
  );
}
