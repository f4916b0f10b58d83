import { Field, Select } from "../../../../components/form/field";
import { lazy } from "../../../../components/loading/lazy";
import { messages } from "../../../../i18n/messages";
import type { WeightScale } from "../../../../i18n/weights";
import { isSameJson } from "../../agenda/edited-fields";
import { NO_QUORUM } from "../stored-plan";
import type { PlanValues } from "./plan-values";

const text = messages<typeof import("../../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../../i18n/write.en.json")>("write");

const QuorumSentence = lazy(() => import("./quorum-sentence"), [], null, "at-once");

type Quorum = PlanValues["quorum"];

const SHARES = ["1/10", "1/5", "1/4", "1/3", "1/2", "2/3", "3/4"];

function quorumOptions(): [Quorum, string][] {
  const shares = (["PRESENT", "PRESENT_WEIGHT"] as const).flatMap((base) =>
    SHARES.flatMap((share) => {
      const [numerator = "", denominator = ""] = share.split("/");
      return (share === "1/2" ? (["GE", "GT"] as const) : (["GE"] as const)).map((comparison): [Quorum, string] => [
        { base, comparison, numerator, denominator },
        text(`quorum.${base}.${comparison}`, { share }),
      ]);
    }),
  );
  return [
    [NO_QUORUM, text("quorum.none")],
    [{ base: "PRESENT", comparison: "GE", amount: "" }, text("quorum.number")],
    ...shares,
  ];
}

interface Props {
  value: Quorum;
  /** The default quorum, which applies if `value` is null. */
  usual: NonNullable<Quorum>;
  scale: WeightScale;
  onChange(quorum: Quorum): void;
}

/** Selects a meeting's quorum: the default, or a share or number of members who are present or represented. */
export function QuorumField({ value, usual, scale, onChange }: Props) {
  const offered = quorumOptions();
  const defaultLabel = offered.find(([one]) => isSameJson(one, usual))?.[1];
  const options = [
    [null, defaultLabel ? writeText("rules.usual.is", { what: defaultLabel }) : writeText("rules.usual")] as const,
    ...offered,
  ];
  const isNumber = value?.base === "PRESENT" && value.comparison === "GE" && value.amount !== undefined;
  const chosen = options.findIndex(([one]) => isSameJson(one, isNumber ? { ...value, amount: "" } : value));
  return (
    <>
      <Select
        name="quorum"
        label={writeText("field.quorum")}
        hint={
          (chosen < 0 || (chosen === 0 && !defaultLabel)) && <QuorumSentence quorum={value ?? usual} scale={scale} />
        }
        value={chosen}
        onChange={({ currentTarget }) => onChange(options[Number(currentTarget.value)]?.[0] ?? null)}
      >
        {chosen < 0 && <option value={chosen}>{writeText("rules.other")}</option>}
        {options.map(([, label], i) => (
          <option key={label} value={i}>
            {label}
          </option>
        ))}
      </Select>
      {isNumber && (
        <Field
          name="quorumMembers"
          label={text("quorum.members")}
          type="number"
          min={1}
          required
          value={value.amount}
          onInput={({ currentTarget }) => onChange({ ...value, amount: currentTarget.value })}
        />
      )}
    </>
  );
}
