import type { Schemas } from "../../../api/types";
import { Show } from "../../../parts/loading/loaded";
import { Skeleton } from "../../../parts/loading/skeleton";
import { words } from "../../../words/words";
import type { Rules } from "../rules";
import type { DraftElectorate } from "./use-electorate";

const text = words<typeof import("../../../words/write.en.json")>("write");

interface Props {
  electorate: DraftElectorate;
  visibility: Schemas["Visibility"];
  rules: Rules;
}

/** How many people can vote, whether invitees can too, and who will see names and choices. */
export function WhoCanVote({ electorate: { size, countsInvitees, choose }, visibility, rules }: Props) {
  return (
    <section class="card stack">
      <h2>{text("voters")}</h2>
      <Show of={size} waiting={<Skeleton rows={1} lines={1} />}>
        {(numbers) => (
          <>
            <Numbers {...numbers} />
            {(numbers.inviteesWithWeight > 0 || countsInvitees) && (
              <label class="choice">
                <input
                  type="checkbox"
                  checked={countsInvitees}
                  onChange={({ currentTarget }) => choose(currentTarget.checked)}
                />
                <span>
                  <span>{text("voters.invitees")}</span>
                  <span class="hint">{text("voters.invitees.hint")}</span>
                </span>
              </label>
            )}
            {countsInvitees && (
              <p>{text("voters.with-invitees", { voters: numbers.voters + numbers.inviteesWithWeight })}</p>
            )}
          </>
        )}
      </Show>
      <p>{text(`audience.${rules.visibility ?? "PUBLIC_LIVE"}.${visibility}`)}</p>
    </section>
  );
}

function Numbers({ members, voters, invitees, inviteesWithWeight }: Schemas["ElectorateSize"]) {
  const weightless = members - voters + invitees - inviteesWithWeight;
  return (
    <p>
      <strong>{text("voters.count", { voters, all: members + invitees })}</strong>
      {invitees > 0 && ` ${text("voters.invitations", { count: invitees })}`}
      {weightless > 0 && ` ${text("voters.weightless", { number: weightless })}`}
    </p>
  );
}
