import { useGet } from "../../../api/queries";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import type { VoteProps } from "../kind/vote-kind";
import { type CountedQuorum, majorityText, quorumText } from "./fact-texts";

const text = messages<typeof import("../../../i18n/proposal.en.json")>("proposal");

/** The four rules that every voter needs: who, until when, majority and quorum. */
export function KeyFacts({ proposal, kind, quorum }: VoteProps & { quorum: CountedQuorum | undefined }) {
  const { id, system } = proposal;
  const rules = proposal.rules ?? {};
  const electorate = useGet(kind.needsElectorate ? "/api/v1/proposals/{id}/electorate" : null, { path: { id } }).data;
  const needed = quorumText(rules, proposal, quorum, electorate, kind.voterUnit);
  const facts = [
    ["who", kind.voters?.(electorate) ?? text(rules.oneMemberOneVote ? "fact.one-vote" : "fact.members")],
    ["until", <Time key="end" at={proposal.endsAt} />],
    ["majority", majorityText(rules, system)],
    [rules.quorum?.base === "AGAINST" ? "objection" : "quorum", needed],
  ] as const;
  return (
    <dl class="key-facts">
      {facts.map(([name, value]) => (
        <div key={name}>
          <dt>{text(`fact.${name}`)}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
