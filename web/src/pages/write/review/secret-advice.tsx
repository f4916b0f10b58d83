import type { Schemas } from "../../../api/types";
import { Select } from "../../../components/form/field";
import { Notice } from "../../../components/page/notice";
import { messages } from "../../../i18n/messages";
import type { DraftElectorate } from "./use-draft-electorate";

const text = messages<typeof import("../../../i18n/secret.en.json")>("secret");

const LEAST_BALLOTS = [1, 2, 3, 5, 10, 20];

interface Props {
  space: Schemas["Space"];
  trustees: Schemas["Trustees"];
  electorate: DraftElectorate;
}

/** Whether too few of a space's trustees are still members. Its secret votes are then canceled at their start. */
export const cannotOpen = ({ ready }: Schemas["Trustees"]): boolean =>
  ready !== null && ready.trustees.filter(({ hasLeft }) => !hasLeft).length < ready.threshold;

/** Tells the author of a secret vote who could still learn a choice, and what its totals can give away. */
export function SecretAdvice({ space, trustees, electorate: { rules, voters, size, choose } }: Props) {
  const { ready, forming } = trustees;
  const least = Number(rules.leastBallots ?? 1);
  const offered = [...new Set([...LEAST_BALLOTS.filter((number) => number <= voters), least])].sort((a, b) => a - b);
  return (
    <section class="card stack">
      <h2>{text("advice")}</h2>
      <Select
        name="leastBallots"
        label={text("least")}
        hint={text("least.hint")}
        value={String(least)}
        onChange={({ currentTarget }) => choose({ leastBallots: currentTarget.value })}
      >
        {offered.map((number) => (
          <option key={number} value={number}>
            {number}
          </option>
        ))}
      </Select>
      {size.data?.weightsDiffer && !rules.oneMemberOneVote && <Notice tone="danger">{text("advice.weights")}</Notice>}
      <p>{text("advice.totals")}</p>
      <p>
        {ready
          ? text("advice.trustees", { needed: ready.threshold, all: ready.trustees.length })
          : text("advice.server")}
        {forming && ` ${text("advice.forming")}`}
        {ready?.trustees.some(({ hasLeft }) => hasLeft) && ` ${text("left.hint")}`}{" "}
        <a href={`/s/${space.slug}/settings/trustees`}>{text("advice.link")}</a>
      </p>
      <p class="quiet small">{text("advice.always")}</p>
    </section>
  );
}
