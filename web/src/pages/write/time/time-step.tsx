// The step of a draft that sets the start, the duration and the rules of its vote.
import type { Schemas } from "../../../api/types";
import { ChoiceGroup, Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { formatTime, formatZone, localZone } from "../../../i18n/dates";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";
import type { StepProps } from "../draft/draft-session";
import { RestoredNotice } from "../draft/restored-notice";
import { useAutosavedStep } from "../draft/use-autosaved-step";
import { type Rules, rulesPatch } from "../draft-rules";
import { stepPath } from "../step-list";
import { rethrowTranslated, throwIfInvalid } from "../validation";
import { defaultDuration, durationOptions, endAfter, readDuration, saveDuration } from "./duration";
import { RuleFields } from "./rule-fields";
import { fromZonedInput, toInstant, toZonedInput } from "./time-zone";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** The values of the form. Times are in the space's time zone. */
interface Times {
  begins: "at-once" | "later";
  start: string;
  /** Seconds, or "own" for a certain end. */
  length: string;
  end: string;
  rules: Rules;
}

export default function TimeStep({ session, settings, member }: StepProps) {
  const zone = settings.voting?.timeZone ?? localZone();
  const { system, rules } = session.proposal.value;
  const step = useAutosavedStep<Times>(session, "time", timesOf(session.proposal.value, settings, zone), (times) => {
    if (validateTimes(times, zone).some((error) => error !== null)) {
      return null;
    }
    const chosen = windowOf(times, zone);
    saveDuration(session.id, times.length === "own" ? null : Number(times.length), chosen.endsAt);
    return { ...chosen, ...rulesPatch(rules, times.rules) };
  });
  const { value, change } = step;
  const send = async () => {
    throwIfInvalid(validateTimes(value, zone));
    await step.save().catch(rethrowTranslated);
    await navigate(stepPath(session.id, "check"));
  };
  const errors = validateTimes(value, zone);
  const inZone = text("in-zone", { zone: formatZone(zone) });
  return (
    <>
      <RestoredNotice isShown={step.wasRestored} onUndo={step.undo} />
      <Form key={step.formKey} action={text("step.time.next")} onSubmit={send}>
        <ChoiceGroup
          name="begins"
          label={text("begins")}
          value={[value.begins]}
          onChoose={(begins) => change({ ...value, begins: begins as Times["begins"] })}
          options={[
            { value: "at-once", label: text("begins.at-once") },
            { value: "later", label: text("begins.later"), hint: text("begins.later.hint") },
          ]}
        />
        {value.begins === "later" && (
          <Field
            name="startsAt"
            label={text("start")}
            hint={inZone}
            type="datetime-local"
            dir="ltr"
            value={value.start}
            required
            onInput={({ currentTarget }) => change({ ...value, start: currentTarget.value })}
          />
        )}
        <ChoiceGroup
          name="length"
          label={text("length")}
          value={[value.length]}
          onChoose={(length) => change({ ...value, length })}
          options={[
            ...durationOptions(settings).map((seconds) => ({
              value: String(seconds),
              label: formatDuration(seconds),
              ...(seconds === defaultDuration(settings) && { hint: text("length.usual") }),
            })),
            { value: "own", label: text("length.own") },
          ]}
        />
        {value.length === "own" && (
          <Field
            name="endsAt"
            label={text("end")}
            hint={inZone}
            type="datetime-local"
            dir="ltr"
            value={value.end}
            required
            onInput={({ currentTarget }) => change({ ...value, end: currentTarget.value })}
          />
        )}
        {errors.every((error) => error === null) && <ClosingTime value={value} zone={zone} />}
        <RuleFields
          scale={member?.space ?? session.proposal.value}
          system={system}
          own={value.rules}
          settings={settings}
          onChange={(own) => change({ ...value, rules: own })}
        />
      </Form>
    </>
  );
}

/** Shows the resulting end as a date. */
function ClosingTime({ value, zone }: { value: Times; zone: string }) {
  const end = new Date(windowOf(value, zone).endsAt);
  return <p role="status">{text("summary.closes", { time: formatTime(end, zone), zone: formatZone(zone, end) })}</p>;
}

function timesOf(draft: Schemas["Proposal"], settings: Schemas["SpaceSettings"], zone: string): Times {
  const tomorrow = new Date(Date.now() + 86_400_000);
  return {
    begins: draft.startsAt === null ? "at-once" : "later",
    start:
      draft.startsAt === null
        ? `${toZonedInput(tomorrow, zone).slice(0, 11)}09:00`
        : toZonedInput(new Date(draft.startsAt), zone),
    length: String(durationOptions(settings).find((seconds) => seconds === readDuration(draft)) ?? "own"),
    end: toZonedInput(new Date(draft.endsAt), zone),
    rules: draft.rules ?? {},
  };
}

function windowOf({ begins, start, length, end }: Times, zone: string) {
  const startsAt = begins === "later" ? fromZonedInput(start, zone) : null;
  const endsAt = length === "own" ? fromZonedInput(end, zone) : endAfter(Number(length), startsAt ?? new Date());
  return { startsAt: startsAt && toInstant(startsAt), endsAt: toInstant(endsAt) };
}

function validateTimes(times: Times, zone: string) {
  const { begins, start, length, end } = times;
  const missing = (field: string) => ({ field, rule: "", message: text("flaw.missing") });
  if ((begins === "later" && !start) || (length === "own" && !end)) {
    return [
      begins === "later" && !start ? missing("startsAt") : null,
      length === "own" && !end ? missing("endsAt") : null,
    ];
  }
  const { startsAt, endsAt } = windowOf(times, zone);
  const opens = startsAt ? Date.parse(startsAt) : Date.now();
  return [
    opens < Date.now() - 1000 ? { field: "startsAt", rule: "", message: text("rule.future") } : null,
    Date.parse(endsAt) - opens < 60_000 ? { field: "endsAt", rule: "", message: text("flaw.end") } : null,
  ];
}
