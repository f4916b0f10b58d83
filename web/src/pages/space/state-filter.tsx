// Filters a list of proposals by state.
import type { Schemas } from "../../api/types";
import { Options } from "../../components/form/field";
import { FilterSelect } from "../../components/list/filter-select";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/space.en.json")>("space");
const common = messages<typeof import("../../i18n/common.en.json")>("common");

/** The stages to filter by. Drafts are not among them, because only their authors see them. */
export const STAGES = [
  "OPEN",
  "UPCOMING",
  "ACCEPTED",
  "REJECTED",
  "CLOSED",
] as const satisfies Schemas["ProposalStage"][];

type Stage = (typeof STAGES)[number];

export function StateFilter({ value, onChange }: { value: Stage | ""; onChange(stage: Stage | ""): void }) {
  return (
    <FilterSelect label={text("state")} value={value} onChange={onChange}>
      <option value="">{text("state.all")}</option>
      <Options of={STAGES} label={(stage) => common(`state.${stage.toLowerCase() as Lowercase<Stage>}`)} />
    </FilterSelect>
  );
}
