// A progress bar for `part` of `whole`, which can be big integers.
import { formatShare, shareOf } from "../../i18n/numbers";

interface Props {
  /** The accessible name of the measured quantity. */
  label: string;
  part: bigint | string;
  whole: bigint | string;
  /** The position of a mark between 0 and 1, such as a quorum. */
  goal?: number;
  tone?: "primary" | "accent" | "good" | "danger" | "quiet";
}

export function ProgressBar({ label, part, whole, goal, tone = "primary" }: Props) {
  const share = Math.min(1, shareOf(part, whole));
  return (
    <svg
      class={`progress ${tone}`}
      role="img"
      aria-label={`${label}: ${formatShare(part, whole)}`}
      viewBox="0 0 1000 10"
      preserveAspectRatio="none"
    >
      <rect class="all" width="1000" height="10" />
      <rect class="done" width={share * 1000} height="10" />
      {goal !== undefined && <rect class="goal" x={goal * 1000 - 2} width="4" height="10" />}
    </svg>
  );
}
