import type { Schemas } from "../../api/types";
import { Filter } from "../../parts/list/filter";
import { words } from "../../words/words";

const text = words<typeof import("../../words/space.en.json")>("space");
const common = words<typeof import("../../words/common.en.json")>("common");

type State = Schemas["ProposalState"];

/** Every state that others than the author can see. */
const GROUPS: Record<"running" | "accepted" | "over", readonly State[]> = {
  running: ["ACTIVE", "PENDING", "SIGNING", "TALLYING"],
  accepted: ["COMPLETED", "CHALLENGE", "QUEUED", "EXECUTED", "EXECUTED_WITH_ERRORS"],
  over: ["DEFEATED", "NO_QUORUM", "TIED", "VETOED", "SURVEY_DONE", "CANCELED", "EXPIRED"],
};

/** Chooses proposals by how far they are. */
export function StateFilter({ value, onChange }: { value: State | ""; onChange(state: State | ""): void }) {
  return (
    <Filter label={text("state")} value={value} onChange={onChange}>
      <option value="">{text("state.all")}</option>
      {Object.entries(GROUPS).map(([group, all]) => (
        <optgroup key={group} label={text(`state.${group as keyof typeof GROUPS}`)}>
          {all.map((state) => (
            <option key={state} value={state}>
              {common(`state.${state}`)}
            </option>
          ))}
        </optgroup>
      ))}
    </Filter>
  );
}
