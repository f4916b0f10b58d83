import type { Schemas } from "../../../api/types";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/turnout.en.json")>("turnout");

const WITHOUT_TURNOUT = ["DRAFT", "SIGNING", "PENDING", "CANCELED"];

/** The admins' link from a proposal to its turnout page. */
export default function TurnoutLink({ proposal: { id, state } }: { proposal: Schemas["Proposal"] }) {
  return WITHOUT_TURNOUT.includes(state) ? null : (
    <p>
      <a class="button small" href={`/p/${id}/turnout`}>
        <Icon name="people" /> {text("title")}
      </a>
    </p>
  );
}
