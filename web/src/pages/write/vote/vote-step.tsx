import { ChoiceGroup } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import type { StepProps } from "../draft/draft-session";
import { RestoredNotice } from "../draft/restored-notice";
import { useAutosavedStep } from "../draft/use-autosaved-step";
import { COMMON_SYSTEMS, canBeSecret, hasOptions, RARE_SYSTEMS } from "../draft-rules";
import { stepPath } from "../step-list";
import { rethrowTranslated, throwIfInvalid } from "../validation";
import type { Kind } from "./option-fields";
import { OptionFields } from "./option-fields";
import { BOARD, isComplete, isSecret, patchOf, systemOf, type VoteValues, validateVote, valuesOf } from "./vote-values";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");
const rulesText = messages<typeof import("../../../i18n/rules.en.json")>("rules");

/** The step of a draft that picks the voting system and edits the options. */
export default function VoteStep({ session, settings }: StepProps) {
  const saved = {
    ...valuesOf(session.proposal.value),
    ...(new URLSearchParams(location.search).has("board") && BOARD),
  };
  const step = useAutosavedStep<VoteValues>(session, "vote", saved, (values) =>
    isComplete({ ...saved, ...values }) ? patchOf({ ...saved, ...values }, session.proposal.value, settings) : null,
  );
  // A draft of an earlier version lacks some fields.
  const [value, change] = [{ ...saved, ...step.value }, step.change];
  const send = async () => {
    throwIfInvalid(validateVote(value));
    await step.save().catch(rethrowTranslated);
    await navigate(stepPath(session.id, "time"));
  };
  const pick = (systems: readonly Kind[], label: string) => (
    <ChoiceGroup
      name="system"
      label={label}
      value={[value.system]}
      onChoose={(system) => change({ ...value, system: system as Kind })}
      options={systems.map((system) => ({
        value: system,
        label: rulesText(`system.${system}`),
        hint: text(`example.${system}`),
      }))}
    />
  );
  return (
    <>
      <RestoredNotice isShown={step.wasRestored} onUndo={step.undo} />
      <Form key={step.formKey} action={text("step.vote.next")} onSubmit={send}>
        {pick([...COMMON_SYSTEMS.slice(0, 3), "election", ...COMMON_SYSTEMS.slice(3)], text("system"))}
        <details open={RARE_SYSTEMS.some((system) => system === value.system)}>
          <summary>{text("system.more")}</summary>
          {pick(RARE_SYSTEMS, text("system.rare"))}
        </details>
        <ChoiceGroup
          name="secret"
          label={text("secret")}
          multiple
          value={isSecret(value) ? ["secret"] : []}
          onChoose={() => change({ ...value, secret: !value.secret })}
          options={
            canBeSecret(systemOf(value))
              ? [{ value: "secret", label: text("secret.on"), hint: text("secret.hint") }]
              : []
          }
          hint={canBeSecret(systemOf(value)) ? undefined : text("secret.impossible")}
        />
        {hasOptions(value.system) && (
          <OptionFields system={value.system} value={value} onChange={(options) => change({ ...value, ...options })} />
        )}
      </Form>
    </>
  );
}
