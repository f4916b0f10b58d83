import "../../../common";
import type { Schemas } from "../../../api/types";
import { Choices } from "../../../parts/form/field";
import { Form } from "../../../parts/form/form";
import { navigate } from "../../../shell/router";
import { words } from "../../../words/words";
import type { StepProps } from "../../draft";
import { KeptNote } from "../draft/kept-note";
import { useStep } from "../draft/use-step";
import { refuse, translated } from "../flaws";
import { COMMON, hasOptions, RARE, type Rules, rulesPatch, rulesUnder, type System } from "../rules";
import { addressOf } from "../step-list";
import { readAmount } from "./amount";
import { OptionFields, type Options, optionFlaws } from "./option-fields";

const text = words<typeof import("../../../words/write.en.json")>("write");
const ways = words<typeof import("../../../words/rules.en.json")>("rules");

interface Way extends Options {
  system: System;
}

/** How people vote, chosen by examples, and on which options. */
export default function VoteStep({ open, settings }: StepProps) {
  const step = useStep<Way>(open, "vote", wayOf(open.proposal.value), (way) =>
    isComplete(way) ? patchOf(way, open.proposal.value, settings) : null,
  );
  const { value, change } = step;
  const send = async () => {
    refuse(hasOptions(value.system) ? optionFlaws(value.system, value) : []);
    await step.save().catch(translated);
    await navigate(addressOf(open.id, "time"));
  };
  const pick = (systems: readonly System[], label: string) => (
    <Choices
      name="system"
      label={label}
      value={[value.system]}
      onChoose={(system) => change({ ...value, system: system as System })}
      options={systems.map((system) => ({
        value: system,
        label: ways(`system.${system}`),
        hint: text(`example.${system}`),
      }))}
    />
  );
  return (
    <>
      <KeptNote isShown={step.wasKept} onUndo={step.undo} />
      <Form key={step.turn} action={text("step.vote.next")} onSend={send}>
        {pick(COMMON, text("system"))}
        <details open={RARE.includes(value.system)}>
          <summary>{text("system.more")}</summary>
          {pick(RARE, text("system.rare"))}
        </details>
        {hasOptions(value.system) && (
          <OptionFields system={value.system} value={value} onChange={(options) => change({ ...value, ...options })} />
        )}
      </Form>
    </>
  );
}

function wayOf({ system, choices, rules }: Schemas["Proposal"]): Way {
  const method = rules?.method;
  return {
    system: system as System,
    choices: hasOptions(system) ? choices : ["", ""],
    costs: method?.costs ?? [],
    budget: method?.budget ?? "",
    seats: method?.seats ?? "2",
  };
}

function isComplete(way: Way): boolean {
  return !hasOptions(way.system) || optionFlaws(way.system, way).every((flaw) => flaw === null);
}

function patchOf(way: Way, { system, rules }: Schemas["Proposal"], settings: Schemas["SpaceSettings"]) {
  const kept: Rules = way.system === system ? { ...rules } : rulesUnder(way.system, rules, settings);
  const method = methodOf(way);
  const after = method ? { ...kept, method: { ...kept.method, ...method } } : kept;
  const choices = hasOptions(way.system) ? way.choices.map((choice) => choice.trim()) : null;
  return { system: way.system, choices, ...rulesPatch(rules, after) };
}

function methodOf({ system, budget, costs, seats, choices }: Way): Rules["method"] | null {
  switch (system) {
    case "budget":
      return { budget: readAmount(budget) ?? "", costs: choices.map((_, i) => readAmount(costs[i] ?? "") ?? "") };
    case "stv":
      return { seats };
    default:
      return null;
  }
}
