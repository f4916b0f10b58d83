import { Field, Options, Select } from "../../../components/form/field";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { roleText } from "../../../rules/role-names";
import { ROLES, type Role } from "../../../rules/roles";

const text = messages<typeof import("../../../i18n/manage-rules.en.json")>("manage-rules");

const DAY_SECONDS = 86_400;
const COMMON_DURATIONS = [1, 2, 3, 5, 7, 14, 21, 30].map((days) => days * DAY_SECONDS);

interface RuleProps {
  name: string;
  label: string;
  value: string;
  options: readonly { value: string; label: string }[];
}

/** A drop-down for one rule. It and the inputs below are the parts of the form for a space's rules. */
export function RuleSelect({ name, label, value, options }: RuleProps) {
  return (
    <Select name={name} label={label}>
      {options.map((one) => (
        <option key={one.value} value={one.value} selected={one.value === value}>
          {one.label}
        </option>
      ))}
    </Select>
  );
}

interface DurationProps {
  name: string;
  label: string;
  seconds: number | null;
  allowsZero?: boolean;
  /** The label of an option that leaves the duration unset. */
  unsetLabel?: string;
}

export function DurationSelect({ name, label, seconds, allowsZero, unsetLabel }: DurationProps) {
  const all = new Set([...(allowsZero ? [0] : []), ...COMMON_DURATIONS, ...(seconds === null ? [] : [seconds])]);
  return (
    <Select name={name} label={label} defaultValue={seconds === null ? "" : String(seconds)}>
      {unsetLabel && <option value="">{unsetLabel}</option>}
      <Options
        of={[...all].sort((a, b) => a - b)}
        selected={seconds}
        label={(one) => (one === 0 ? text("not-at-all") : formatDuration(one))}
      />
    </Select>
  );
}

interface CountProps {
  name: string;
  label: string;
  value: string | number | null | undefined;
  min?: number;
  max?: number;
  /** Whether it can be left empty, for no limit. */
  isOptional?: boolean;
}

export function CountField({ name, label, value, min = 1, max = 10_000, isOptional = false }: CountProps) {
  return (
    <Field
      type="number"
      name={name}
      label={label}
      placeholder={isOptional ? text("no-limit") : undefined}
      defaultValue={String(value ?? "")}
      min={min}
      max={max}
      title={text("between", { min, max })}
      required={!isOptional}
      dir="ltr"
    />
  );
}

/** Selects the lowest role that has a permission. */
export function MinRoleSelect({ name, label, value }: { name: string; label: string; value: Role }) {
  return (
    <Select name={name} label={label}>
      <Options
        of={ROLES.filter((role) => role !== "GUARDIAN" || role === value)}
        selected={value}
        label={(role) => roleText(`from.${role}`)}
      />
    </Select>
  );
}
