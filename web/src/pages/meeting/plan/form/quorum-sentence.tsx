import type { WeightScale } from "../../../../i18n/weights";
import type { Rules } from "../../../../rules/presets";
import { quorumSentence } from "../../../../rules/voting-sentences";

/** Describes a quorum that is not among the options of the form's menu. */
export default function QuorumSentence({ quorum, scale }: { quorum: Rules["quorum"]; scale: WeightScale }) {
  return <>{quorumSentence(quorum, scale)}</>;
}
