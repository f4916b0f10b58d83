import { BALLOT_KINDS } from "../../../ballots/kinds";
import { Button } from "../../../components/form/button";
import { lazy } from "../../../components/loading/lazy";
import { Disclosure } from "../../../components/page/disclosure";
import type { Choice } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { hasTicks, type PaperVote } from "./paper-vote";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const FullBallot = lazy(() => import("./full-ballot"), [], null, "at-once");

interface Props {
  vote: PaperVote;
  value: Choice | null;
  onChange(value: Choice | null): void;
}

/** Lets a teller enter one paper ballot, as a row of toggle buttons or, for points and rankings, a full form. */
export function ChoiceInput({ vote, value, onChange }: Props) {
  if (!hasTicks(vote)) {
    return (
      <Disclosure title={text(value === null ? "ballot.enter" : "ballot.entered")}>
        {() => <FullBallot {...vote} value={value} onChange={onChange} />}
      </Disclosure>
    );
  }
  const isSingle = BALLOT_KINDS[vote.system] === "one";
  const ticked = (value === null ? [] : [value].flat()) as number[];
  const tick = (option: number, isOn: boolean) => {
    const next = isOn ? [...ticked, option].sort((a, b) => a - b) : ticked.filter((one) => one !== option);
    onChange(next.length === 0 ? null : isSingle ? option : next);
  };
  return (
    <div class="entry-actions">
      {vote.choices.map((label, i) => (
        <Toggle key={label} label={label} isOn={ticked.includes(i + 1)} onChange={(isOn) => tick(i + 1, isOn)} />
      ))}
      {!isSingle && vote.rules.method?.none && (
        <Toggle
          label={text("blank")}
          isOn={value !== null && ticked.length === 0}
          onChange={(isOn) => onChange(isOn ? [] : null)}
        />
      )}
    </div>
  );
}

export function Toggle({ label, isOn, onChange }: { label: string; isOn: boolean; onChange(isOn: boolean): void }) {
  return <Button kind="small toggle" label={label} dir="auto" aria-pressed={isOn} onClick={() => onChange(!isOn)} />;
}
