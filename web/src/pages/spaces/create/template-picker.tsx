// Lets the user pick the template of a new space, and summarizes its rules.

import { useEffect, useState } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ChoiceGroup } from "../../../components/form/field";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { messages } from "../../../i18n/messages";
import { type Rules, withRepresentedQuorum } from "../../../rules/presets";
import { delegationSentences, durationSentence, quorumSentence } from "../../../rules/voting-sentences";

const text = messages<typeof import("../../../i18n/new-space.en.json")>("new-space");

type Template = Schemas["SpaceTemplateView"];

interface Props {
  /** The template in the restored draft. */
  first: string | undefined;
  onChoose(template: Template): void;
}

export function TemplatePicker({ first, onChoose }: Props) {
  const templates = useGet("/api/v1/space-templates");
  const [chosen, setChosen] = useState(first);
  const items = templates.data?.items.filter(({ offered }) => offered !== false) ?? [];
  const template = items.find(({ id }) => id === chosen) ?? items[0];
  useEffect(() => {
    // A restored draft can name a template that is no longer offered.
    if (template && chosen && template.id !== chosen) {
      setChosen(template.id);
      onChoose(template);
    }
  }, [template, chosen, onChoose]);
  const choose = (event: Event) => {
    const next = items.find(({ id }) => id === (event.target as HTMLInputElement).value);
    if (next) {
      setChosen(next.id);
      onChoose(next);
    }
  };
  return (
    <Await of={templates} fallback={<Skeleton rows={5} />}>
      {() => (
        <div class="stack" onInput={choose}>
          <ChoiceGroup
            name="template"
            label={text("template")}
            value={template ? [template.id] : []}
            options={items.map(({ id, name }) => ({
              value: id,
              // Fall back to the server's English name for templates that this app does not know.
              label: text.find(`template.${id}`) ?? name,
            }))}
          />
          {template && <TemplateSummary template={template} />}
        </div>
      )}
    </Await>
  );
}

function TemplateSummary({ template }: { template: Template }) {
  const rules = withRepresentedQuorum(template.defaultRules as Rules);
  const sentences = [
    durationSentence(template.durationSeconds),
    quorumSentence(rules.quorum),
    ...(template.id === "TOKEN_COMMUNITY" ? [] : delegationSentences(rules.delegation)),
  ];
  return (
    <div>
      <p class="hint" role="status">
        {text.find(`template.${template.id}.hint`) ?? template.summary}
      </p>
      <Disclosure title={text("brings")}>
        {() => (
          <ul class="points">
            {sentences.map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        )}
      </Disclosure>
    </div>
  );
}
