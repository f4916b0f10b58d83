import type { ComponentChildren } from "preact";
import { useContext, useEffect, useRef } from "preact/hooks";
import { Field, FieldErrors, Select } from "../../../parts/form/field";
import { ROLES, type Role, roles } from "../../../rules/roles";
import { formatDuration } from "../../../words/durations";
import { words } from "../../../words/words";

const text = words<typeof import("../../../words/manage-rules.en.json")>("manage-rules");

const DAY = 86_400;
const USUAL = [1, 2, 3, 5, 7, 14, 21, 30].map((days) => days * DAY);

/** What is chosen above, in the sentences that members read. */
export function Meaning({ of }: { of: readonly string[] }) {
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

/** Rules that few spaces change. Unlike `Fold`, it keeps its fields in the form, and opens if one of them is wrong. */
export function MoreRules({ title, children }: { title: string; children: ComponentChildren }) {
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
  /** Whether it can be nothing at all. */
  isFromZero?: boolean;
  /** The choice to leave it open. */
  free?: string;
}

export function Duration({ name, label, seconds, isFromZero, free }: DurationProps) {
  const all = new Set([...(isFromZero ? [0] : []), ...USUAL, ...(seconds === null ? [] : [seconds])]);
  return (
    <Select name={name} label={label} defaultValue={seconds === null ? "" : String(seconds)}>
      {free && <option value="">{free}</option>}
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
  isFree?: boolean;
}

export function Count({ name, label, value, min = 1, max = 10_000, isFree = false }: CountProps) {
  return (
    <Field
      type="number"
      name={name}
      label={label}
      hint={isFree && text("no-limit")}
      defaultValue={value === null || value === undefined ? "" : String(value)}
      min={min}
      max={max}
      title={text("between", { min, max })}
      required={!isFree}
      dir="ltr"
    />
  );
}

/** The lowest role that may do something. */
export function Least({ name, label, value }: { name: string; label: string; value: Role }) {
  return (
    <Select name={name} label={label}>
      {ROLES.filter((role) => role !== "GUARDIAN" || role === value).map((role) => (
        <option key={role} value={role} selected={role === value}>
          {roles(`from.${role}`)}
        </option>
      ))}
    </Select>
  );
}
