import { useEffect, useMemo, useState } from "preact/hooks";
import { compareWithRegister, type RegisterDifference } from "../../../audit/register/comparison";
import { type ListedPerson, type NamesById, personLabel, readRegister } from "../../../audit/register/people-file";
import type { Roll } from "../../../audit/register/roll";
import { Notice } from "../../../components/page/notice";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { distinctTitles } from "../distinct-titles";
import { FileField } from "./file-field";
import { showAmount, VoterName } from "./voter-list";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

/** The page shows at most this many differences. The command-line verifier lists all of them. */
const MAX_SHOWN = 500;

interface Props {
  rolls: readonly Roll[];
  names: NamesById;
  onCompared(differs: boolean): void;
}

/** Compares each vote's eligible voters (its roll) with a member list that the auditor chooses as a file. */
export function RegisterComparison({ rolls, names, onCompared }: Props) {
  const [register, setRegister] = useState<{ people: ListedPerson[]; file: string } | null>(null);
  return (
    <div data-no-report={register ? undefined : true}>
      <Section title={text("register")}>
        <div class="stack">
          <FileField
            label={text("register.file")}
            hint={text("register.hint")}
            read={readRegister}
            onRead={(people, file) => setRegister(people && { people, file })}
          />
          <div class="stack" role="status">
            {register && <ComparisonResult rolls={rolls} names={names} onCompared={onCompared} {...register} />}
          </div>
        </div>
      </Section>
    </div>
  );
}

function ComparisonResult({
  rolls,
  names,
  people,
  file,
  onCompared,
}: Props & { people: ListedPerson[]; file: string }) {
  const compared = useMemo(
    () => rolls.map((roll) => ({ roll, all: compareWithRegister(people, roll, names) })),
    [rolls, names, people],
  );
  const needsNames = names.size === 0 && !people.some(({ id }) => id);
  const differing = compared.filter(({ all }) => all.length > 0);
  const differs = !needsNames && differing.length > 0;
  useEffect(() => {
    onCompared(differs);
    return () => onCompared(false);
  }, [differs, onCompared]);
  if (needsNames) {
    return <Notice>{text("register.needs-names")}</Notice>;
  }
  const titles = distinctTitles(rolls.map(({ title }) => title));
  return (
    <>
      <Notice icon={differing.length > 0 ? "alert" : "check"} tone={differing.length > 0 ? "danger" : "good"}>
        <p>
          <strong>{text(differing.length > 0 ? "register.differs" : "register.same")}</strong>
        </p>
        <p>{text("register.read", { file, number: people.length })}</p>
        {people[0]?.weight === null && <p>{text("register.no-weights")}</p>}
        {rolls.some(({ countsHeads }) => countsHeads) && <p>{text("register.heads")}</p>}
      </Notice>
      {differing.map(({ roll, all }) => (
        <div key={roll.voteId} class="stack tight">
          {rolls.length > 1 && <h3 dir="auto">{titles[rolls.indexOf(roll)]}</h3>}
          <ul class="findings">
            {all.slice(0, MAX_SHOWN).map((one) => (
              <li key={one.voter?.id ?? one.listed?.line}>
                <DifferenceText {...one} roll={roll} names={names} />
              </li>
            ))}
          </ul>
          {all.length > MAX_SHOWN && <p class="quiet">{text("register.more", { number: all.length })}</p>}
        </div>
      ))}
    </>
  );
}

function DifferenceText({ listed, voter, roll, names }: RegisterDifference & { roll: Roll; names: NamesById }) {
  return (
    <div>
      <p>
        <strong>
          {listed ? <bdi>{personLabel(listed)}</bdi> : voter && <VoterName voter={voter} names={names} />}
        </strong>
      </p>
      <p>{text(listed ? (voter ? "register.weight" : "register.missing") : "register.added")}</p>
      <p class="brief-facts">
        {listed && (
          <span>
            {text("register.line", { line: listed.line })}
            {listed.weight !== null && `: ${showAmount(listed.weight, roll)}`}
          </span>
        )}
        {voter && <span>{text("register.in-vote", { weight: showAmount(voter.weight, roll) })}</span>}
        {voter && <span>{text(`status.${voter.status}`)}</span>}
      </p>
    </div>
  );
}
