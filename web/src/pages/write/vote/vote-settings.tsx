// The rule fields, such as secrecy and quorum, that a standalone vote and a meeting's agenda item share.
import type { ComponentChildren } from "preact";
import type { Schemas } from "../../../api/types";
import { Checkbox } from "../../../components/form/checkbox";
import { Field, Options, Select } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import type { MotionFieldsProps } from "../draft/draft-values";
import type { Rules } from "../draft-rules";
import { canBeSecret } from "../draft-rules";
import { ELECTION_SWITCHES } from "./option-values";
import { RuleFields, type RuleName } from "./rule-fields";
import { isSecret, offersNo, systemOf } from "./vote-values";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

const LEAST_BALLOTS = [1, 2, 3, 5, 10, 20];

export interface VoteSettingsProps extends MotionFieldsProps {
  /** The rules as they would be published. */
  rules: Rules;
  size: Schemas["ElectorateSize"] | null;
  voters: number;
  scale: WeightScale;
  /** The rules whose fields are hidden, because they are set elsewhere. */
  without?: readonly RuleName[];
  /** Further checkboxes. */
  children?: ComponentChildren;
  /** Further fields. */
  fields?: ComponentChildren;
}

export function VoteSettings(props: VoteSettingsProps) {
  const { path = "", values, settings, change, rules, size, voters, scale, without = [], children, fields } = props;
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
            name={`${path}secret`}
            label={text("secret.on")}
            isOn={values.secret}
            onChange={(secret) => change({ secret })}
          />
        ) : (
          <p class="quiet small">{text("secret.impossible")}</p>
        )}
        {!rules.token && (size?.weightsDiffer || rules.oneMemberOneVote || values.rules.oneMemberOneVote === false) && (
          <Checkbox
            name={`${path}oneVote`}
            label={text("voters.one-vote")}
            isOn={!!rules.oneMemberOneVote}
            onChange={(oneMemberOneVote) => setRule({ oneMemberOneVote })}
          />
        )}
        {children}
        {elects &&
          ELECTION_SWITCHES.filter((name) => name !== "second-round" || switches.includes("majority")).map((name) => (
            <Checkbox
              key={name}
              name={path + name}
              label={text(`election.${name}`)}
              isOn={switches.includes(name)}
              onChange={(isOn) =>
                change({ switches: isOn ? [...switches, name] : switches.filter((one) => one !== name) })
              }
            />
          ))}
        {elects && (
          <Checkbox
            name={`${path}offersNo`}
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
        {...{ scale, path }}
        without={isSecret(values) ? [...without, "visibility"] : without}
        onChange={(own) => change({ rules: own })}
      />
      <div class="field-grid">
        {elects && (
          <Field
            name={`${path}most`}
            label={text("election.most")}
            type="number"
            placeholder={values.seats}
            value={values.most}
            onInput={({ currentTarget }) => change({ most: currentTarget.value })}
          />
        )}
        {rules.secret && (
          <Select
            name={`${path}leastBallots`}
            label={text("least")}
            value={String(least)}
            onChange={({ currentTarget }) => setRule({ leastBallots: currentTarget.value })}
          >
            <Options of={offered} label={String} />
          </Select>
        )}
        {fields}
      </div>
    </>
  );
}
