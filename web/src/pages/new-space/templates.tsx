import { useState } from "preact/hooks";
import type { Schemas } from "../../api/types";
import { useGet } from "../../api/use";
import { Choices } from "../../parts/form/field";
import { Show } from "../../parts/loading/loaded";
import { Skeleton } from "../../parts/loading/skeleton";
import { countingRepresented, type Rules } from "../../rules/presets";
import { delegation, duration, quorum } from "../../rules/voting";
import { words } from "../../words/words";
import { joinsWithoutWeight } from "./access";

const text = words<typeof import("../../words/new-space.en.json")>("new-space");

type Template = Schemas["SpaceTemplateView"];

interface Props {
  /** Chosen on an earlier visit. */
  first: string | undefined;
  onChoose(template: Template): void;
}

/** What kind of group it is. Below stands what the choice brings. */
export function Templates({ first, onChoose }: Props) {
  const templates = useGet("/api/v1/space-templates");
  const [chosen, setChosen] = useState(first);
  return (
    <Show of={templates} waiting={<Skeleton rows={5} />}>
      {({ items }) => {
        const template = items.find(({ id }) => id === chosen) ?? items[0];
        const choose = (event: Event) => {
          const next = items.find(({ id }) => id === (event.target as HTMLInputElement).value);
          if (next) {
            setChosen(next.id);
            onChoose(next);
          }
        };
        return (
          <div class="stack" onInput={choose}>
            <Choices
              name="template"
              label={text("template")}
              value={template ? [template.id] : []}
              options={items.map(({ id, name, summary }) => ({
                value: id,
                // A template that is newer than this page explains itself, in English.
                label: text.find(`template.${id}`) ?? name,
                hint: text.find(`template.${id}.hint`) ?? summary,
              }))}
            />
            {template && <Brings template={template} />}
          </div>
        );
      }}
    </Show>
  );
}

function Brings({ template }: { template: Template }) {
  const rules = countingRepresented(template.defaultRules as Rules);
  const sentences = [duration(template.durationSeconds), quorum(rules.quorum), ...delegation(rules.delegation)];
  return (
    <div class="meaning" role="status">
      <p>{text("brings")}</p>
      <ul class="points">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
        {joinsWithoutWeight(template.id) && <li>{text("brings.weight")}</li>}
      </ul>
      <p class="small">{text("brings.later")}</p>
    </div>
  );
}
