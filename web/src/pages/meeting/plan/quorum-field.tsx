import { Field, Select } from "../../../components/form/field";
import { canonicalJson } from "../../../crypto/canonical-json";
import { messages } from "../../../i18n/messages";
import type { PlanValues } from "./plan-values";

const text = messages<typeof import("../../../i18n/meeting-plan.en.json")>("meeting-plan");
const writeText = messages<typeof import("../../../i18n/write.en.json")>("write");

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
    [null, writeText("rules.usual")],
    [{ base: "CAST", comparison: "GE", amount: "0" }, text("quorum.none")],
    [{ base: "PRESENT", comparison: "GE", amount: "" }, text("quorum.number")],
    ...shares,
  ];
}

/** The quorum of all items: the space's, or a share or number of those who are present or represented. */
export function QuorumField({ value, onChange }: { value: Quorum; onChange(quorum: Quorum): void }) {
  const options = quorumOptions();
  const isNumber = value?.base === "PRESENT" && value.amount !== undefined;
  const chosen = options.findIndex(
    ([one]) => canonicalJson(one) === canonicalJson(isNumber ? { ...value, amount: "" } : value),
  );
  return (
    <>
      <Select
        name="quorum"
        label={writeText("field.quorum")}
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
