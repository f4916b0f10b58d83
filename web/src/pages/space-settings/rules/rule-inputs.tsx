// The inputs that the rules form is built from.
import type { ComponentChildren } from "preact";
import { useContext, useEffect, useRef } from "preact/hooks";
import { Field, FieldErrors, Select } from "../../../components/form/field";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { roleText } from "../../../rules/role-names";
import { ROLES, type Role } from "../../../rules/roles";

const text = messages<typeof import("../../../i18n/manage-rules.en.json")>("manage-rules");

const DAY = 86_400;
const COMMON_DURATIONS = [1, 2, 3, 5, 7, 14, 21, 30].map((days) => days * DAY);

/** The rules of one section as the sentences that members read. */
export function RulesPreview({ of }: { of: readonly string[] }) {
  return (
    <div class="meaning">
      <h3>{text("meaning")}</h3>
      <ul class="points">
        {of.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </div>
  );
}

/** Rules that few spaces change. Unlike `Disclosure`, it always renders its fields, and opens if one has an error. */
export function AdvancedRules({ title, children }: { title: string; children: ComponentChildren }) {
  const details = useRef<HTMLDetailsElement>(null);
  const errors = useContext(FieldErrors);
  useEffect(() => {
    if (errors.size > 0 && details.current?.querySelector(".error")) {
      details.current.open = true;
    }
  }, [errors]);
  return (
    <details ref={details}>
      <summary>{title}</summary>
      <div class="stack">{children}</div>
    </details>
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
      {[...all]
        .sort((a, b) => a - b)
        .map((one) => (
          <option key={one} value={String(one)} selected={one === seconds}>
            {one === 0 ? text("not-at-all") : formatDuration(one)}
          </option>
        ))}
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
      hint={isOptional && text("no-limit")}
      defaultValue={value === null || value === undefined ? "" : String(value)}
      min={min}
      max={max}
      title={text("between", { min, max })}
      required={!isOptional}
      dir="ltr"
    />
  );
}

/** The lowest role that may do something. */
export function MinRoleSelect({ name, label, value }: { name: string; label: string; value: Role }) {
  return (
    <Select name={name} label={label}>
      {ROLES.filter((role) => role !== "GUARDIAN" || role === value).map((role) => (
        <option key={role} value={role} selected={role === value}>
          {roleText(`from.${role}`)}
        </option>
      ))}
    </Select>
  );
}
