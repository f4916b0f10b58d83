import { useState } from "preact/hooks";
import { BALLOT_KINDS } from "../../../ballots/kinds";
import { Button } from "../../../components/form/button";
import { Checkbox } from "../../../components/form/checkbox";
import { Field } from "../../../components/form/field";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import { formatAmount, formatWeight } from "../../../i18n/weights";
import { inRegisterOrder } from "../register/register-order";
import { ShowMoreList } from "../register/show-more-list";
import { MemberName, type OfficerProps } from "../register/with-register";
import { ChoiceInput, Toggle } from "./choice-input";
import { hasTicks, type PaperVote } from "./paper-vote";
import { urnSums } from "./sheet-checks";
import {
  enteredVoterIds,
  type SheetValues,
  type TellerSheet,
  weightsWith,
  withAllOthers,
  withChoice,
} from "./sheet-values";

const text = messages<typeof import("../../../i18n/meeting-officers.en.json")>("meeting-officers");

/** With fewer paper ballots than this, even the totals can reveal how people voted. */
const ENOUGH_FOR_SECRECY = 5;
const MAX_WITHOUT_SEARCH = 10;

interface Props extends OfficerProps {
  sheet: TellerSheet;
  vote: PaperVote;
  values: SheetValues;
  onChange(values: SheetValues): void;
}

/** The form for a vote's paper ballots: each voter's choice or, for an urn, only who voted and the totals. */
export function SheetFields(props: Props) {
  const { live, register, sheet, vote, values, onChange } = props;
  const { isUrn, hands, choices, voters } = values;
  const [search, setSearch] = useState("");
  const participants = enteredVoterIds(values);
  const weights = weightsWith(participants, sheet);
  const enteredWeight = participants.reduce((sum, id) => sum + (weights.get(id) ?? 0n), 0n);
  const listed = [...new Set([...weights.keys(), ...participants])];
  const setAside = new Set(sheet.rows.flatMap((row) => (row.setAside ? row.voterId : [])));
  // The "all others" buttons are for live meetings: in a postal vote, most without an online ballot did not vote.
  const isInHall = live.meeting.details.form !== "POSTAL";
  const hasVotersLeft = isInHall && participants.length < listed.length;
  const change = (changed: Partial<SheetValues>) => onChange({ ...values, ...changed });
  const setTookPart = (id: string, isOn: boolean) =>
    change({ voters: isOn ? [...voters, id] : voters.filter((one) => one !== id) });
  if (listed.length === 0) {
    return <p>{text("sheet.nobody")}</p>;
  }
  return (
    <>
      {isInHall && !sheet.urnOnly && (
        <div class="templates">
          <Checkbox name="hands" label={text("hands")} isOn={hands} onChange={(isOn) => change({ hands: isOn })} />
          {sheet.urnPossible && (
            <Checkbox name="urn" label={text("urn")} isOn={isUrn} onChange={(isOn) => change({ isUrn: isOn })} />
          )}
        </div>
      )}
      {listed.length > MAX_WITHOUT_SEARCH && (
        <Field
          name="q"
          label={text("search")}
          type="search"
          autocomplete="off"
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      <ShowMoreList of={inRegisterOrder(listed, register, search)}>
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
                <Toggle
                  label={text("took-part")}
                  isOn={voters.includes(id)}
                  onChange={(isOn) => setTookPart(id, isOn)}
                />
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
      </ShowMoreList>
      {isInHall && (
        <div class="entry-actions">
          {isUrn ? (
            <Button
              kind="small"
              label={text("took-part.all")}
              disabled={!hasVotersLeft}
              onClick={() => change({ voters: listed })}
            />
          ) : (
            hasTicks(vote) &&
            vote.choices.length <= 4 &&
            vote.choices.map((choice, i) => (
              <Button
                key={choice}
                kind="small"
                label={text("all-others", { choice })}
                disabled={!hasVotersLeft}
                onClick={() =>
                  onChange(withAllOthers(values, sheet, BALLOT_KINDS[vote.system] === "one" ? i + 1 : [i + 1]))
                }
              />
            ))
          )}
          {participants.length > 1 && (
            <Button
              kind="small"
              label={text("untick")}
              onClick={() => change(isUrn ? { voters: [] } : { choices: {} })}
            />
          )}
        </div>
      )}
      <p role="status">
        <strong>
          {text("sheet.sum", {
            people: participants.filter((id) => weights.has(id)).length,
            weight: formatWeight(enteredWeight, vote.scale),
          })}
        </strong>
      </p>
      {isUrn && <UrnFields {...props} />}
    </>
  );
}

/** Compares the sum of the urn's totals with the sum expected from its voters; null if no sum is expected. */
export function describeSums(values: SheetValues, sheet: TellerSheet, vote: PaperVote): string | null {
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
  const decimalInput = { inputMode: "decimal", dir: "ltr", placeholder: "0", autocomplete: "off" } as const;
  const setTotal = (at: number, total: string) =>
    onChange({ ...values, totals: vote.choices.map((_, i) => (i === at ? total : (totals[i] ?? ""))) });
  return (
    <>
      {!hands && voters.length > 0 && voters.length < ENOUGH_FOR_SECRECY && <Notice>{text("urn.few")}</Notice>}
      <div class="urn-totals">
        {vote.choices.map((label, i) => (
          <Field
            key={label}
            {...decimalInput}
            name={`totals[${i}]`}
            label={label}
            value={totals[i] ?? ""}
            onInput={({ currentTarget }) => setTotal(i, currentTarget.value)}
          />
        ))}
        <Field
          {...decimalInput}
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
