// The three sections of the rules form: voting, proposing, and executing actions.

import { ChoiceGroup, Select } from "../../../components/form/field";
import { FoldedFields } from "../../../components/form/folded-fields";
import { TimeZoneOptions } from "../../../components/form/time-zone-options";
import { WeightField } from "../../../components/form/weight-field";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { roleText } from "../../../rules/role-names";
import { ROLES, type Role } from "../../../rules/roles";
import { delegationDepthOf, PERCENT_QUORUMS, quorumChoiceOf, ruleChoiceOf, type SpaceSettings } from "./form-values";
import { CountField, DurationSelect, MinRoleSelect, RuleSelect } from "./rule-inputs";

const text = messages<typeof import("../../../i18n/manage-rules.en.json")>("manage-rules");

interface Props {
  /** The saved settings. */
  settings: SpaceSettings;
  /** The settings with the form's unsaved input. */
  chosen: SpaceSettings;

  scale: WeightScale;
}

const VALUES = {
  changeOfVote: ["UNTIL_CLOSE", "NONE"],
  visibility: ["PUBLIC_LIVE", "HIDDEN_UNTIL_CLOSE"],
  ties: ["DEFEAT", "STATUS_QUO", "RUNOFF"],
} as const;

const optionsOf = (field: keyof typeof VALUES, current: string) =>
  [...new Set([...VALUES[field], current])].map((value) => ({
    value,
    label: text.find(`${field}.${value}`) ?? value,
  }));

export function VotingSection({ settings, chosen }: Props) {
  const quorum = quorumChoiceOf(settings);
  const hasPercent = PERCENT_QUORUMS.some((kind) => kind === quorumChoiceOf(chosen).kind);
  const kinds = ([...PERCENT_QUORUMS, "NONE", "OTHER"] as const).filter(
    // One token holder can have many wallets, so token spaces offer only quorums by weight.
    (kind) => quorum.kind === kind || (settings.token ? kind === "CAST" || kind === "NONE" : kind !== "OTHER"),
  );
  const depth = delegationDepthOf(settings);
  const isTransitive = depth !== "0" && depth !== "1";
  const choice = (field: keyof typeof VALUES) => (
    <RuleSelect
      name={`settings.defaultRules.${field}`}
      label={text(field)}
      value={ruleChoiceOf(settings, field)}
      options={optionsOf(field, ruleChoiceOf(settings, field))}
    />
  );
  return (
    <>
      <DurationSelect
        name="settings.voting.durationSeconds"
        label={text("duration")}
        seconds={settings.voting?.durationSeconds ?? null}
        unsetLabel={text("duration.free")}
      />
      <RuleSelect
        name="settings.defaultRules.quorum"
        label={text("quorum")}
        value={quorum.kind}
        options={kinds.map((kind) => ({ value: kind, label: text(`quorum.${kind}`) }))}
      />
      <div hidden={!hasPercent}>
        <CountField
          name="settings.defaultRules.quorum.numerator"
          label={text("percent")}
          value={quorum.percent}
          max={100}
        />
      </div>
      {!settings.token && (
        <>
          <RuleSelect
            name="settings.defaultRules.oneMemberOneVote"
            label={text("weights")}
            value={String(settings.defaultRules?.["oneMemberOneVote"] === true)}
            options={[
              { value: "false", label: text("weights.own") },
              { value: "true", label: text("weights.equal") },
            ]}
          />
          <RuleSelect
            name="settings.defaultRules.delegation.depth"
            label={text("delegation")}
            value={depth}
            options={[
              { value: "0", label: text("delegation.0") },
              { value: "1", label: text("delegation.1") },
              { value: isTransitive ? depth : "8", label: text("delegation.8") },
            ]}
          />
        </>
      )}
      <FoldedFields title={text("more.vote")}>
        <Select name="settings.voting.timeZone" label={text("timeZone")}>
          <TimeZoneOptions chosen={settings.voting?.timeZone ?? null} />
        </Select>
        {choice("visibility")}
        {choice("changeOfVote")}
        {choice("ties")}
      </FoldedFields>
    </>
  );
}

/** The fields for who may propose, the limits per author, and the required sign-offs. */
export function ProposingSection({ settings: { proposing, signOffs }, chosen, scale }: Props) {
  return (
    <FoldedFields title={text("group.proposals")}>
      <MinRoleSelect name="settings.proposing.role" label={text("role")} value={proposing.role} />
      <WeightField
        name="settings.proposing.threshold"
        label={text("threshold")}
        weight={proposing.threshold}
        scale={scale}
      />
      {(["openPerAuthor", "perAuthorPerDay"] as const).map((limit) => (
        <CountField
          key={limit}
          name={`settings.proposing.${limit}`}
          label={text(limit)}
          value={proposing[limit]}
          isOptional
        />
      ))}
      <CountField name="settings.signOffs.count" label={text("signOffs")} value={signOffs.count} min={0} max={100} />
      <div hidden={chosen.signOffs.count === 0}>
        <MinRoleSelect name="settings.signOffs.role" label={text("signOffs.role")} value={signOffs.role} />
      </div>
    </FoldedFields>
  );
}

/** The timelock and veto for actions, and who may change the rules. */
export function ExecutionSection({ settings: { proposing, timelock, onlyByProposal } }: Props) {
  return (
    <FoldedFields title={text("group.actions")}>
      <p class="quiet">{text("group.actions.hint")}</p>
      <MinRoleSelect
        name="settings.proposing.actionsRole"
        label={text("actionsRole")}
        value={(proposing.actionsRole ?? "OWNER") as Role}
      />
      <DurationSelect
        name="settings.timelock.challengeSeconds"
        label={text("challenge")}
        seconds={timelock.challengeSeconds}
        allowsZero
      />
      <DurationSelect
        name="settings.timelock.minDelaySeconds"
        label={text("delay")}
        seconds={timelock.minDelaySeconds}
        allowsZero
      />
      <DurationSelect name="settings.timelock.graceSeconds" label={text("grace")} seconds={timelock.graceSeconds} />
      <ChoiceGroup
        name="settings.timelock.vetoRoles"
        label={text("vetoRoles")}
        multiple
        value={timelock.vetoRoles}
        options={ROLES.map((role) => ({ value: role, label: roleText(role) }))}
      />
      <RuleSelect
        name="settings.onlyByProposal"
        label={text("onlyByProposal")}
        value={String(onlyByProposal)}
        options={(["false", "true"] as const).map((value) => ({ value, label: text(`onlyByProposal.${value}`) }))}
      />
    </FoldedFields>
  );
}
