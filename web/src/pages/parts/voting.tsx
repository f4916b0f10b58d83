import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { Ballot } from "../../ballots/ballot";
import { Chosen } from "../../ballots/chosen";
import { flawOf, sentAs } from "../../ballots/kinds";
import type { Choice, Vote } from "../../count/ballots";
import { count } from "../../count/count";
import { decidedBy } from "../../count/decided-by";
import { Section } from "../../parts/page/page";
import { Person } from "../../parts/picture/person";
import { Delegation } from "../../results/pictures/delegation";
import { ResultView } from "../../results/result";
import { VOTES } from "./votes";

/** The ballot of each voting system, and a result that was really counted. */
export default function Voting() {
  return (
    <>
      {VOTES.map((vote) => (
        <Section key={vote.system} title={vote.system}>
          <div class="columns vote">
            <div class="card">
              <Result vote={vote} />
            </div>
            <div class="card">
              <Form vote={vote} />
            </div>
          </div>
        </Section>
      ))}
      <Section title="Delegation">
        <div class="card">
          <Delegation delegateId="Ada Okafor" flows={FLOWS} Who={Who} vote="For" />
        </div>
      </Section>
    </>
  );
}

function Form({ vote }: { vote: Vote }) {
  const [choice, setChoice] = useState<Choice | null>(null);
  const flaw = flawOf(vote, choice);
  return (
    <div class="stack">
      <Ballot {...vote} value={choice} onChange={setChoice} />
      {!flaw && (
        <div class="ballot-paper">
          <Chosen {...vote} choice={sentAs(vote, choice)} />
        </div>
      )}
    </div>
  );
}

function Result({ vote }: { vote: Vote }) {
  const counted = count(vote);
  const frame = { proposalId: "", spaceId: "", startsAt: "", endsAt: "", scheduledEndsAt: "", rulesHash: "" };
  const result = { ...frame, electorateRoot: null, ...counted };
  return <ResultView result={result} rules={vote.rules} decidedBy={decidedBy(counted)} />;
}

function Who({ id }: { id: string }) {
  return <Person id={id} name={id} />;
}

const flow = (number: number, ownerId: string, amount: string, more: Partial<Schemas["Flow"]> = {}) => ({
  number,
  ownerId,
  amount,
  path: [{ delegateId: "Ada Okafor", scope: "SPACE", basisPoints: 10_000 }],
  overriddenBy: null,
  ...more,
});
const FLOWS: readonly Schemas["Flow"][] = [
  flow(1, "Grace Lindqvist", "12"),
  flow(2, "Jonas Weber", "1", { overriddenBy: "Jonas Weber" }),
  flow(3, "ليلى حداد", "250", {
    path: [
      { delegateId: "Mei Tanaka", scope: "TOPIC:quay", basisPoints: 5000 },
      { delegateId: "Ada Okafor", scope: "SPACE", basisPoints: 10_000 },
    ],
  }),
];
