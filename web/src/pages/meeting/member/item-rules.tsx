import type { Schemas } from "../../../api/types";
import type { WeightScale } from "../../../i18n/weights";
import { VoteRules } from "../../../rules/vote-rules";

/** The majority and quorum of an item. Few members unfold them, so their sentences are loaded lazily. */
export default function ItemRules({ voting, scale }: { voting: Schemas["MeetingRules"]; scale: WeightScale }) {
  return <VoteRules system={voting.system} rules={voting.rules ?? {}} scale={scale} />;
}
