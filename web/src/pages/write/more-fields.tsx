// The settings of a draft that have a default.
import type { Schemas } from "../../api/types";
import { Checkbox } from "../../components/form/checkbox";
import { Field, Select } from "../../components/form/field";
import { formatZone } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import type { DraftFieldsProps } from "./draft/draft-values";
import { zoneOf } from "./draft/draft-values";
import type { Rules } from "./draft-rules";
import { canBeSecret, withChair } from "./draft-rules";
import { ELECTION_SWITCHES } from "./vote/option-values";
import { RuleFields } from "./vote/rule-fields";
import { isSecret, offersNo, systemOf } from "./vote/vote-values";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

const LEAST_BALLOTS = [1, 2, 3, 5, 10, 20];

interface Props extends DraftFieldsProps {
  /** The rules as they would be published. */
  rules: Rules;
  size: Schemas["ElectorateSize"] | null;
  voters: number;
}

export function MoreFields({ values, settings, change, rules, size, voters }: Props) {
  const { switches } = values;
  const elects = values.system === "election";
  const setRule = (rule: Rules) => change({ rules: { ...values.rules, ...rule } });
  const least = Number(rules.leastBallots ?? 1);
  const offered = [...new Set([...LEAST_BALLOTS.filter((number) => number <= voters), least])].sort((a, b) => a - b);
  return (
    <>
      <div class="stack tight">
        {canBeSecret(systemOf(values)) ? (
          <Checkbox
            name="secret"
            label={text("secret.on")}
            isOn={values.secret}
            onChange={(secret) => change({ secret })}
          />
        ) : (
          <p class="quiet small">{text("secret.impossible")}</p>
        )}
        {!rules.token && (size?.weightsDiffer || rules.oneMemberOneVote || values.rules.oneMemberOneVote === false) && (
          <Checkbox
            name="oneVote"
            label={text("voters.one-vote")}
            isOn={!!rules.oneMemberOneVote}
            onChange={(oneMemberOneVote) => setRule({ oneMemberOneVote })}
          />
        )}
        {!rules.token && (!!size?.inviteesWithWeight || rules.inviteesEligible) && (
          <Checkbox
            name="invitees"
            label={text("voters.invitees")}
            hint={text("voters.invitees.hint")}
            isOn={!!rules.inviteesEligible}
            onChange={(inviteesEligible) => setRule({ inviteesEligible })}
          />
        )}
        <Checkbox
          name="chairEnds"
          label={text("chair-ends")}
          isOn={!!rules.ending?.chair}
          onChange={(isOn) => change({ rules: withChair(values.rules, isOn, settings) })}
        />
        {elects &&
          ELECTION_SWITCHES.filter((name) => name !== "second-round" || switches.includes("majority")).map((name) => (
            <Checkbox
              key={name}
              name={name}
              label={text(`election.${name}`)}
              isOn={switches.includes(name)}
              onChange={(isOn) =>
                change({ switches: isOn ? [...switches, name] : switches.filter((one) => one !== name) })
              }
            />
          ))}
        {elects && (
          <Checkbox
            name="offersNo"
            label={text("election.no")}
            isOn={offersNo(values)}
            onChange={(isOn) => change({ offersNo: isOn })}
          />
        )}
      </div>
      <RuleFields
        system={systemOf(values)}
        own={values.rules}
        settings={settings}
        isSecret={isSecret(values)}
        onChange={(own) => change({ rules: own })}
      />
      <div class="field-grid">
        {elects && (
          <Field
            name="most"
            label={text("election.most")}
            type="number"
            placeholder={values.seats}
            value={values.most}
            onInput={({ currentTarget }) => change({ most: currentTarget.value })}
          />
        )}
        {rules.secret && (
          <Select
            name="leastBallots"
            label={text("least")}
            value={String(least)}
            onChange={({ currentTarget }) => setRule({ leastBallots: currentTarget.value })}
          >
            {offered.map((number) => (
              <option key={number} value={number}>
                {number}
              </option>
            ))}
          </Select>
        )}
        <Field
          name="startsAt"
          label={text("start")}
          hint={formatZone(zoneOf(settings))}
          type="datetime-local"
          dir="ltr"
          value={values.start}
          onInput={({ currentTarget }) => change({ start: currentTarget.value })}
        />
        <Field
          name="labels"
          label={text("labels")}
          value={values.labels}
          onInput={({ currentTarget }) => change({ labels: currentTarget.value })}
        />
      </div>
    </>
  );
}
