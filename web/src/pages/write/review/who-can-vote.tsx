import type { Schemas } from "../../../api/types";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { messages } from "../../../i18n/messages";
import type { Rules } from "../draft-rules";
import type { DraftElectorate } from "./use-draft-electorate";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  electorate: DraftElectorate;
  visibility: Schemas["Visibility"];
  rules: Rules;
}

/** Shows before publishing how many people can vote, whether invitees can, and who will see the ballots. */
export function WhoCanVote({ electorate: { size, choose }, visibility, rules }: Props) {
  const countsInvitees = rules.inviteesEligible === true;
  return (
    <section class="card stack">
      <h2>{text("voters")}</h2>
      <Await of={size} fallback={<Skeleton rows={1} lines={1} />}>
        {(numbers) => (
          <>
            <ElectorateNumbers {...numbers} />
            {(numbers.inviteesWithWeight > 0 || countsInvitees) && (
              <label class="choice">
                <input
                  type="checkbox"
                  checked={countsInvitees}
                  onChange={({ currentTarget }) => choose({ inviteesEligible: currentTarget.checked })}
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
            {(numbers.weightsDiffer || rules.oneMemberOneVote) && (
              <label class="choice">
                <input
                  type="checkbox"
                  checked={rules.oneMemberOneVote === true}
                  onChange={({ currentTarget }) => choose({ oneMemberOneVote: currentTarget.checked })}
                />
                <span>
                  <span>{text("voters.one-vote")}</span>
                  <span class="hint">{text(rules.secret ? "voters.one-vote.secret" : "voters.one-vote.hint")}</span>
                </span>
              </label>
            )}
          </>
        )}
      </Await>
      <p>{text(`audience.${rules.secret ? "SECRET" : (rules.visibility ?? "PUBLIC_LIVE")}.${visibility}`)}</p>
    </section>
  );
}

function ElectorateNumbers({ members, voters, invitees, inviteesWithWeight }: Schemas["ElectorateSize"]) {
  const weightless = members - voters + invitees - inviteesWithWeight;
  return (
    <p>
      <strong>{text("voters.count", { voters, all: members + invitees })}</strong>
      {invitees > 0 && ` ${text("voters.invitations", { count: invitees })}`}
      {weightless > 0 && ` ${text("voters.weightless", { number: weightless })}`}
    </p>
  );
}
