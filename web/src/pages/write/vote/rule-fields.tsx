// Lets the author override the common voting rules.
import type { Schemas } from "../../../api/types";
import { Select } from "../../../components/form/field";
import { canonicalJson } from "../../../crypto/canonical-json";
import { messages } from "../../../i18n/messages";
import { formatShare } from "../../../i18n/numbers";
import type { WeightScale } from "../../../i18n/weights";
import { quorumSentence } from "../../../rules/voting-sentences";
import type { Rules } from "../draft-rules";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

/** The defaults where neither the author nor the space has set a rule. */
export const DEFAULTS: Rules = { changeOfVote: "UNTIL_CLOSE", survey: false, visibility: "PUBLIC_LIVE" };

export type RuleName = "quorum" | "approval" | "visibility" | "changeOfVote" | "survey";

interface Props {
  system: string;
  /** The author's overrides. */
  own: Rules;
  settings: Schemas["SpaceSettings"];
  scale: WeightScale;
  path: string;
  /** The rules whose fields are hidden, because they are set elsewhere. */
  without: readonly RuleName[];
  onChange(own: Rules): void;
}

export function RuleFields({ system, own, settings, scale, path, without, onChange }: Props) {
  const set = (name: RuleName, value: string) => {
    const { [name]: _, ...rest } = own;
    onChange(value === "" ? rest : { ...rest, [name]: JSON.parse(value) });
  };
  return (
    <div class="field-grid">
      {fieldsOf(system, !!settings.token)
        .filter(([name]) => !without.includes(name))
        .map(([name, options]) => (
          <RuleSelect
            key={name}
            {...{ name, path, scale }}
            own={own[name]}
            defaultValue={{ ...DEFAULTS, ...settings.defaultRules }[name]}
            options={options}
            onChange={(value) => set(name, value)}
          />
        ))}
    </div>
  );
}

type Options = readonly [value: unknown, label: string][];

interface SelectProps {
  name: RuleName;
  path: string;
  scale: WeightScale;
  own: unknown;
  /** The value without an override. */
  defaultValue: unknown;
  options: Options;
  onChange(value: string): void;
}

function RuleSelect({ name, path, scale, own, defaultValue, options, onChange }: SelectProps) {
  const current = own === undefined ? "" : canonicalJson(own);
  const all = options.map(([value, label]) => [canonicalJson(value), label] as const);
  const [, defaultLabel] = all.find(([value]) => value === canonicalJson(defaultValue ?? null)) ?? [];
  // A draft created through the API can have a value that this page does not offer.
  const isKnown = current === "" || all.some(([value]) => value === current);
  const isUnnamed = current === "" ? defaultLabel === undefined : !isKnown;
  return (
    <Select
      name={path + name}
      label={text(`field.${name}`)}
      hint={name === "quorum" && isUnnamed && quorumSentence((own ?? defaultValue) as Rules["quorum"], scale)}
      value={current}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    >
      <option value="">
        {defaultLabel === undefined ? text("rules.usual") : text("rules.usual.is", { what: defaultLabel })}
      </option>
      {!isKnown && <option value={current}>{text("rules.other")}</option>}
      {all.map(([value, label]) =>
        label === defaultLabel && value !== current ? null : (
          <option key={value} value={value}>
            {label}
          </option>
        ),
      )}
    </Select>
  );
}

const quorum = (base: string, percent: number) => ({
  base,
  comparison: "GE",
  denominator: "100",
  numerator: String(percent),
});
const approval = (numerator: string, denominator: string) => ({
  base: "FOR_AGAINST",
  comparison: "GE",
  denominator,
  numerator,
});

function fieldsOf(system: string, hasToken: boolean): [RuleName, Options][] {
  const sharesOf = (base: string, label: "quorum.members" | "quorum.share"): Options =>
    [10, 20, 25, 33, 50].map((percent) => [
      quorum(base, percent),
      text(label, { share: formatShare(String(percent), "100") }),
    ]);
  // Token spaces get no quorum by headcount, because one person can have many wallets.
  const shares = [
    ...(hasToken ? [] : sharesOf("PRESENT_OR_REPRESENTED", "quorum.members")),
    ...sharesOf("CAST", "quorum.share"),
  ];
  const majorities: Options = [
    [approval("2", "3"), text("approval.two-thirds")],
    [approval("3", "4"), text("approval.three-quarters")],
  ];
  return [
    ...(system === "optimistic" ? [] : [["quorum", shares] as [RuleName, Options]]),
    ...(system === "basic" ? [["approval", majorities] as [RuleName, Options]] : []),
    [
      "visibility",
      [
        ["PUBLIC_LIVE", text("visibility.live")],
        ["HIDDEN_UNTIL_CLOSE", text("visibility.hidden")],
      ],
    ],
    [
      "changeOfVote",
      [
        ["UNTIL_CLOSE", text("change.yes")],
        ["NONE", text("change.no")],
      ],
    ],
    [
      "survey",
      [
        [false, text("survey.no")],
        [true, text("survey.yes")],
      ],
    ],
  ];
}
