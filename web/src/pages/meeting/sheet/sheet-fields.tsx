import { useState } from "preact/hooks";
import { BALLOT_KINDS } from "../../../ballots/kinds";
import { Checkbox } from "../../../components/form/checkbox";
import { Field } from "../../../components/form/field";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatAmount, formatWeight } from "../../../i18n/weights";
import { inRegisterOrder } from "../register/register-order";
import { ShortList } from "../register/short-list";
import { MemberName, type OfficerProps } from "../register/with-register";
import { ChoiceInput, Toggle } from "./choice-input";
import { hasTicks, type PaperVote } from "./paper-vote";
import { urnSums } from "./sheet-doubts";
import { type Sheet, type SheetValues, takingPart, weightsWith, withAllOthers, withChoice } from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

const ENOUGH_FOR_SECRECY = 5;
const MAX_WITHOUT_SEARCH = 10;

interface Props extends OfficerProps {
  sheet: Sheet;
  vote: PaperVote;
  values: SheetValues;
  onChange(values: SheetValues): void;
}

/** The voters without a ballot: each with a choice, or with a tick and the totals of the urn. */
export function SheetFields(props: Props) {
  const { live, register, sheet, vote, values, onChange } = props;
  const { isUrn, hands, choices, voters } = values;
  const [typed, setTyped] = useState("");
  const taking = takingPart(values);
  const weights = weightsWith(taking, sheet);
  const listed = [...new Set([...weights.keys(), ...taking])];
  const setAside = new Set(sheet.rows.flatMap((row) => (row.setAside ? row.voterId : [])));
  // By post, most of those without a ballot have not voted at all.
  const isInHall = live.meeting.details.form !== "POSTAL";
  const hasOthers = isInHall && taking.length < listed.length;
  const tick = (id: string, isOn: boolean) =>
    onChange({ ...values, voters: isOn ? [...voters, id] : voters.filter((one) => one !== id) });
  if (listed.length === 0) {
    return <p>{text("sheet.nobody")}</p>;
  }
  return (
    <>
      {isInHall && !sheet.urnOnly && (
        <div class="templates">
          <Checkbox
            name="hands"
            label={text("hands")}
            isOn={hands}
            onChange={(isOn) => onChange({ ...values, hands: isOn })}
          />
          {sheet.urnPossible && (
            <Checkbox
              name="urn"
              label={text("urn")}
              isOn={isUrn}
              onChange={(isOn) => onChange({ ...values, isUrn: isOn })}
            />
          )}
        </div>
      )}
      {listed.length > MAX_WITHOUT_SEARCH && (
        <Field
          name="q"
          label={text("search")}
          type="search"
          autocomplete="off"
          value={typed}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
      )}
      <ShortList of={inRegisterOrder(listed, register, typed)}>
        {(id) => (
          <li key={id}>
            <fieldset>
              <legend>
                <strong>
                  <MemberName id={id} register={register} />
                </strong>{" "}
                <span class="quiet small">
                  {setAside.has(id)
                    ? text("set-aside")
                    : text("weight", { weight: formatWeight(weights.get(id) ?? 0n, vote.scale) })}
                </span>
              </legend>
              {isUrn ? (
                <Toggle label={text("took-part")} isOn={voters.includes(id)} onChange={(isOn) => tick(id, isOn)} />
              ) : (
                <ChoiceInput
                  vote={vote}
                  value={choices[id] ?? null}
                  onChange={(choice) => onChange(withChoice(values, id, choice))}
                />
              )}
            </fieldset>
          </li>
        )}
      </ShortList>
      {isInHall && (
        <div class="entry-actions">
          {isUrn ? (
            <button
              type="button"
              class="button small"
              disabled={!hasOthers}
              onClick={() => onChange({ ...values, voters: listed })}
            >
              {text("took-part.all")}
            </button>
          ) : (
            hasTicks(vote) &&
            vote.choices.length <= 4 &&
            vote.choices.map((choice, i) => (
              <button
                key={choice}
                type="button"
                class="button small"
                disabled={!hasOthers}
                onClick={() =>
                  onChange(withAllOthers(values, sheet, BALLOT_KINDS[vote.system] === "one" ? i + 1 : [i + 1]))
                }
              >
                {text("all-others", { choice })}
              </button>
            ))
          )}
          {taking.length > 1 && (
            <button
              type="button"
              class="button small"
              onClick={() => onChange({ ...values, ...(isUrn ? { voters: [] } : { choices: {} }) })}
            >
              {text("untick")}
            </button>
          )}
        </div>
      )}
      <p role="status">
        <strong>
          {text("sheet.sum", {
            people: taking.filter((id) => weights.has(id)).length,
            weight: formatWeight(
              taking.reduce((sum, id) => sum + (weights.get(id) ?? 0n), 0n),
              vote.scale,
            ),
          })}
        </strong>
      </p>
      {isUrn && <UrnFields {...props} />}
    </>
  );
}

/** The sum that was entered and the sum that is needed; null if there is none to compare. */
export function describeSums(values: SheetValues, sheet: Sheet, vote: PaperVote): string | null {
  const sums = urnSums(values, sheet, vote);
  return (
    sums &&
    text(sums.least === sums.most ? "urn.sums" : "urn.sums.range", {
      entered: formatAmount(sums.entered, vote.scale),
      least: formatAmount(sums.least, vote.scale),
      most: formatWeight(sums.most, vote.scale),
    })
  );
}

function UrnFields({ sheet, vote, values, onChange }: Props) {
  const { voters, totals, blank, hands } = values;
  const number = { inputMode: "decimal", dir: "ltr", placeholder: "0", autocomplete: "off" } as const;
  const setTotal = (at: number, total: string) =>
    onChange({ ...values, totals: vote.choices.map((_, i) => (i === at ? total : (totals[i] ?? ""))) });
  return (
    <>
      {!hands && voters.length > 0 && voters.length < ENOUGH_FOR_SECRECY && <Notice>{text("urn.few")}</Notice>}
      <div class="urn-totals">
        {vote.choices.map((label, i) => (
          <Field
            key={label}
            {...number}
            name={`totals[${i}]`}
            label={label}
            value={totals[i] ?? ""}
            onInput={({ currentTarget }) => setTotal(i, currentTarget.value)}
          />
        ))}
        <Field
          {...number}
          name="blank"
          label={text("blank")}
          value={blank}
          onInput={({ currentTarget }) => onChange({ ...values, blank: currentTarget.value })}
        />
      </div>
      <p class="quiet">{describeSums(values, sheet, vote)}</p>
    </>
  );
}
