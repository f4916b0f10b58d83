import { useState } from "preact/hooks";
import { fieldProblem, Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { Form } from "../../../components/form/form";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { confirm } from "../../../components/overlay/dialog";
import { Disclosure } from "../../../components/page/disclosure";
import { describeFieldError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { parseWeight, requireWeight } from "../../../i18n/weight-input";
import { SpaceRules } from "../../../rules/space-rules";
import { type SpaceSettings, toSettings } from "./form-values";
import { ExecutionSection, ProposingSection, VotingSection } from "./rule-sections";

const text = messages<typeof import("../../../i18n/manage-rules.en.json")>("manage-rules");

const TokenSection = lazy(
  () => import("./token-section"),
  ["manage-rules", "roles", "token-space"],
  <Skeleton />,
  "at-once",
);

interface Props {
  space: Schemas["Space"];
  settings: SpaceSettings;
  onSave(next: SpaceSettings): Promise<void>;
}

/** The form for a space's rules, with a live preview of the sentences that members will read. */
export function RulesForm({ space, settings, onSave }: Props) {
  const [chosen, setChosen] = useState(settings);
  /** Returns the form's weight fields as [name, saved value]. */
  const weightsIn = (values: FormData) =>
    Object.entries({
      "settings.proposing.threshold": settings.proposing.threshold,
      "settings.token.minimum": settings.token?.minimum ?? "0",
    }).filter(([name]) => values.has(name));
  const updatePreview = ({ target }: Event) => {
    const form = target instanceof Element ? target.closest("form") : null;
    if (form) {
      const values = readableValues(form);
      for (const [name, saved] of weightsIn(values)) {
        const typed = parseWeight(String(values.get(name)), space);
        values.set(name, "weight" in typed ? typed.weight : saved);
      }
      setChosen(toSettings(values, settings));
    }
  };
  const save = async (_: unknown, formData: FormData) => {
    for (const [name] of weightsIn(formData)) {
      formData.set(name, requireWeight(name, String(formData.get(name)), space));
    }
    const next = toSettings(formData, settings);
    const ask = { title: text("lock.title"), body: <p>{text("lock.what")}</p>, action: text("lock") };
    if (!next.onlyByProposal || (await confirm({ ...ask, isDangerous: true }))) {
      await onSave(next).catch((problem) => Promise.reject(atTokenField(problem, next)));
    }
  };
  const fields = { settings, chosen, scale: space };
  return (
    <Form action={text("save")} onSubmit={save}>
      <div class="stack rules-form" onInput={updatePreview}>
        <p class="quiet">{text("from-when")}</p>
        {settings.token && (
          <TokenSection token={settings.token} excluded={chosen.token?.excluded ?? []} space={space} />
        )}
        <VotingSection {...fields} />
        <ProposingSection {...fields} />
        <ExecutionSection {...fields} />
        <Disclosure title={text("meaning")}>{() => <SpaceRules space={space} settings={chosen} />}</Disclosure>
      </div>
    </Form>
  );
}

/** Moves an error about the ERC-20 token to its field, and names the excluded wallet address that is wrong. */
function atTokenField(problem: unknown, { token }: SpaceSettings): unknown {
  const error = problem instanceof Problem ? problem.fields[0] : undefined;
  const match = /^settings\.token(?:\.excluded\[(\d+)\])?$/.exec(error?.field ?? "");
  if (!error || !match) {
    return problem;
  }
  const address = token?.excluded[Number(match[1])];
  const message = address ? `${address}: ${describeFieldError(error)}` : describeFieldError(error);
  return fieldProblem(`settings.token.${address ? "excluded" : "minimum"}`, message);
}

/** The form's values, with the saved value in place of an invalid number, which the preview cannot show. */
function readableValues(form: HTMLFormElement): FormData {
  const values = new FormData(form);
  for (const input of form.querySelectorAll<HTMLInputElement>("input[type=number], input[inputmode=numeric]")) {
    if (!/^\d*$/.test(input.value)) {
      values.set(input.name, input.defaultValue);
    }
  }
  return values;
}
