import { useMemo, useState } from "preact/hooks";
import type { NamesById } from "../../../audit/register/people-file";
import { type Roll, VOTER_STATUSES, type Voter, voterName } from "../../../audit/register/roll";
import { Button } from "../../../components/form/button";
import { Select } from "../../../components/form/field";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { SearchField } from "../../../components/list/search-field";
import { language } from "../../../i18n/language";
import { messages } from "../../../i18n/messages";
import { formatNumber } from "../../../i18n/numbers";
import { formatWeight } from "../../../i18n/weights";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

const PAGE_SIZE = 25;

/** Formats a decimal amount from `audit/register` for the user's locale. */
export function showAmount(amount: string, { weightUnit }: Roll): string {
  return formatWeight(amount.replace(".", ""), { weightDecimals: amount.split(".")[1]?.length, weightUnit });
}

export function VoterName({ voter, names }: { voter: Voter; names: NamesById }) {
  const name = voter.wallet ? "" : voterName(voter, names);
  return (
    <>
      {name ? (
        <bdi>{name}</bdi>
      ) : (
        <code class="hash" dir="ltr">
          {voter.wallet || voter.id}
        </code>
      )}
      {voter.isInvitee && <span class="quiet small"> {text("voters.invitee")}</span>}
    </>
  );
}

/** A searchable list of a vote's eligible voters (its roll), with their weights and whether they have voted. */
export function VoterList({ rolls, names }: { rolls: readonly Roll[]; names: NamesById }) {
  const [rollIndex, setRollIndex] = useState(0);
  const [search, setSearch] = useState("");
  const [shown, setShown] = useState(PAGE_SIZE);
  const roll = rolls[rollIndex] as Roll;
  const sorted = useMemo(() => {
    const { compare } = new Intl.Collator(language());
    const named = roll.voters.map((voter) => ({ voter, name: voterName(voter, names) }));
    return named.sort((one, other) => +!one.name - +!other.name || compare(one.name, other.name));
  }, [roll, names]);
  const found = sorted.filter(({ voter, name }) => `${name} ${voter.id}`.toLowerCase().includes(search.toLowerCase()));
  const counts = VOTER_STATUSES.map(
    (status) => [status, roll.voters.filter((one) => one.status === status).length] as const,
  );
  return (
    <div class="stack" data-no-report>
      {rolls.length > 1 && (
        <Select
          name="vote"
          label={text("voters.vote")}
          value={rollIndex}
          onChange={({ currentTarget }) => setRollIndex(Number(currentTarget.value))}
        >
          {rolls.map(({ voteId, title }, i) => (
            <option key={voteId} value={i}>{`${formatNumber(i + 1)}. ${title}`}</option>
          ))}
        </Select>
      )}
      <p class="brief-facts">
        {counts.map(
          ([status, count]) =>
            count > 0 && <span key={status}>{`${text(`status.${status}`)}: ${formatNumber(count)}`}</span>,
        )}
      </p>
      {sorted.length > PAGE_SIZE && <SearchField label={text("voters.search")} value={search} onSearch={setSearch} />}
      <PeopleTable columns={[text("weight"), text("status")]}>
        {found.slice(0, shown).map(({ voter }) => (
          <PersonRow
            key={voter.id}
            person={<VoterName voter={voter} names={names} />}
            cells={[showAmount(voter.weight, roll), text(`status.${voter.status}`)]}
          />
        ))}
      </PeopleTable>
      {found.length > shown && (
        <Button label={text("more", { number: found.length - shown })} onClick={() => setShown(shown * 4)} />
      )}
    </div>
  );
}
