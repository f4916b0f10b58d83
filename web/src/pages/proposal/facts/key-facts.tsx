import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Time } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";
import { type CountedQuorum, majorityText, quorumText } from "./fact-texts";
import { TokenVoters } from "./token-voters";

const text = messages<typeof import("../../../i18n/proposal.en.json")>("proposal");

interface Props {
  proposal: Schemas["Proposal"];
  quorum: CountedQuorum | undefined;
}

/** The four rules that every voter needs: who, until when, majority and quorum. */
export function KeyFacts({ proposal, quorum }: Props) {
  const { id, state, system, meeting } = proposal;
  const rules = proposal.rules ?? {};
  // A visible count brings the quorum's number, so most votes need no request.
  const isHidden = state === "ACTIVE" && rules.visibility === "HIDDEN_UNTIL_CLOSE";
  const needsTotals = isHidden && !meeting && !!Number(rules.quorum?.numerator);
  const hasBlock = rules.token && !["SIGNING", "PENDING", "CANCELED"].includes(state);
  const electorate = useGet(needsTotals || hasBlock ? "/api/v1/proposals/{id}/electorate" : null, {
    path: { id },
  }).data;
  const facts = [
    [
      "who",
      rules.token ? (
        <TokenVoters {...rules.token} symbol={proposal.weightUnit} block={electorate?.block?.number} />
      ) : (
        text(rules.oneMemberOneVote ? "fact.one-vote" : "fact.members")
      ),
    ],
    ["until", <Time key="end" at={proposal.endsAt} />],
    ["majority", majorityText(rules, system)],
    [rules.quorum?.base === "AGAINST" ? "objection" : "quorum", quorumText(rules, proposal, quorum, electorate)],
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
