import type { ComponentChildren } from "preact";
import { Icon } from "../components/picture/icon";
import type { Choice } from "../count/model";
import { isElection, isEncrypted, isPaper } from "../count/model";
import { messages } from "../i18n/messages";
import { formatNumber, formatShare } from "../i18n/numbers";
import { BALLOT_KINDS, type BallotSpec, totalPoints } from "./kinds";
import { rankNumbers, toRanking } from "./ranking";

const text = messages<typeof import("../i18n/ballot.en.json")>("ballot");

/** A read-only summary of a ballot's choice, with the labels of the options. */
export function ChoiceSummary({
  system,
  choices,
  choice,
  rules = {},
  withdrawn = [],
}: Omit<BallotSpec, "rules"> & { rules?: BallotSpec["rules"]; choice: Choice }) {
  if (isEncrypted(choice) || isPaper(choice)) {
    return (
      <p class="row">
        <Icon name="lock" />
        <strong>{text(isPaper(choice) ? "in-urn" : "secret")}</strong>
      </p>
    );
  }
  const labelOf = (option: number) =>
    (choices[option - 1] ?? formatNumber(option)) + (withdrawn.includes(option) ? ` (${text("withdrawn")})` : "");
  const kind = BALLOT_KINDS[system];
  if (kind === "one") {
    return (
      <p class="chosen" dir="auto">
        {labelOf(choice as number)}
      </p>
    );
  }
  if (kind === "order") {
    const entries = toRanking(choice);
    const ranks = rankNumbers(entries);
    return (
      <ChoiceLines
        lines={entries.map(({ option }, i) => ({ label: labelOf(option), before: formatNumber(ranks[i] ?? 0) }))}
      />
    );
  }
  if (kind === "several" || kind === "budget") {
    const named = choice as number[];
    return named.length === 0 ? (
      <p class="chosen">{text(isElection(system, rules) ? "blank" : "none")}</p>
    ) : (
      <ChoiceLines lines={named.map((option) => ({ label: labelOf(option), before: <Icon name="check" /> }))} />
    );
  }
  const total = String(totalPoints(choice));
  const points = Object.entries(choice as Record<string, number>).filter(([, given]) => given > 0);
  return (
    <ChoiceLines
      lines={points.map(([option, given]) => ({
        label: labelOf(Number(option)),
        before: kind === "split" ? formatShare(String(given), total) : formatNumber(given),
      }))}
    />
  );
}

function ChoiceLines({ lines }: { lines: { label: string; before: ComponentChildren }[] }) {
  return (
    <ul class="chosen">
      {lines.map(({ label, before }) => (
        <li key={label}>
          <span class="before">{before}</span>
          <span dir="auto">{label}</span>
        </li>
      ))}
    </ul>
  );
}
