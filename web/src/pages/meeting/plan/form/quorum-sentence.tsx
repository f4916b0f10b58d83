import type { WeightScale } from "../../../../i18n/weights";
import type { Rules } from "../../../../rules/presets";
import { quorumSentence } from "../../../../rules/voting-sentences";

/** Names a quorum that the form's menu does not have. */
export default function QuorumSentence({ quorum, scale }: { quorum: Rules["quorum"]; scale: WeightScale }) {
  return <>{quorumSentence(quorum, scale)}</>;
}
