import { Options, Select } from "../../../components/form/field";
import { messages } from "../../../i18n/messages";
import type { DraftFieldsProps } from "../draft/draft-values";
import { withKind } from "../draft/draft-values";
import { OTHER_SYSTEMS } from "../draft-rules";
import type { SystemOrElection } from "./option-values";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");
const rulesText = messages<typeof import("../../../i18n/rules.en.json")>("rules");

const TEMPLATES = ["basic", "election", "single-choice"] as const;
const COMMON_SYSTEMS = 5;
const GROUPS = [
  ["common", OTHER_SYSTEMS.slice(0, COMMON_SYSTEMS)],
  ["more", OTHER_SYSTEMS.slice(COMMON_SYSTEMS)],
] as const;

/** Picks yes or no, an election, or one of the other voting systems. */
export function KindFields({ values, settings, change }: DraftFieldsProps) {
  const other = OTHER_SYSTEMS.find((system) => system === values.system);
  const choose = (kind: SystemOrElection) => change(withKind(values, kind, settings));
  return (
    <>
      <fieldset class="templates">
        <legend class="hidden">{text("template")}</legend>
        {TEMPLATES.map((kind) => (
          <label key={kind} class="choice">
            <input
              type="radio"
              name="template"
              value={kind}
              checked={kind === (other ? "single-choice" : values.system)}
              onChange={() => choose(kind)}
            />
            {text(`template.${kind}`)}
          </label>
        ))}
      </fieldset>
      <SystemField system={values.system} onChange={choose} />
    </>
  );
}

interface SystemFieldProps {
  path?: string;
  system: SystemOrElection;
  onChange(system: SystemOrElection): void;
}

/** Picks among the other voting systems. It is absent for yes or no, and for an election. */
export function SystemField({ path = "", system, onChange }: SystemFieldProps) {
  const other = OTHER_SYSTEMS.find((one) => one === system);
  return other ? (
    <Select
      name={`${path}system`}
      label={text("system")}
      hint={text(`example.${other}`)}
      value={other}
      onChange={({ currentTarget }) => onChange(currentTarget.value as SystemOrElection)}
    >
      {GROUPS.map(([name, systems]) => (
        <optgroup key={name} label={text(`system.${name}`)}>
          <Options of={systems} label={(one) => rulesText(`system.${one}`)} />
        </optgroup>
      ))}
    </Select>
  ) : null;
}
