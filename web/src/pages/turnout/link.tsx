import type { Schemas } from "../../api/types";
import { Icon } from "../../parts/picture/icon";
import { words } from "../../words/words";

const text = words<typeof import("../../words/turnout.en.json")>("turnout");

const WITHOUT_TURNOUT = ["DRAFT", "SIGNING", "PENDING", "CANCELED"];

/** Leads admins from a proposal to the people who have not voted on it. */
export default function TurnoutLink({ proposal: { id, state } }: { proposal: Schemas["Proposal"] }) {
  return WITHOUT_TURNOUT.includes(state) ? null : (
    <p>
      <a class="button" href={`/p/${id}/turnout`}>
        <Icon name="people" /> {text("title")}
      </a>
    </p>
  );
}
