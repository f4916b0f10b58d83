// Describes the actions of a proposal in plain sentences.
import type { Schemas } from "../../../api/types";
import Markdown from "../../../components/text/markdown";
import { PersonName } from "../../../connected/person";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { formatList, formatNumber } from "../../../i18n/numbers";
import { formatWeight, type WeightScale } from "../../../i18n/weights";
import type { Rules } from "../../../rules/presets";
import { roleText } from "../../../rules/role-names";
import type { Role } from "../../../rules/roles";
import { votingSentences } from "../../../rules/voting-sentences";

const text = messages<typeof import("../../../i18n/actions.en.json")>("actions");

export function ActionText({ action, scale }: { action: Schemas["Action"]; scale: WeightScale }) {
  switch (action.kind) {
    case "MANUAL":
      return <Markdown>{action.description ?? ""}</Markdown>;
    case "ROLE":
      return (
        <p>
          {text.with("role", {
            name: <PersonName id={action.userId ?? ""} />,
            role: roleText(action.role ?? "MEMBER"),
          })}
        </p>
      );
    case "SETTINGS":
      return <SettingsText changes={action.changes ?? {}} scale={scale} />;
    case "WEBHOOK":
      return (
        <p>
          {text("webhook")} <code dir="ltr">{action.url}</code>
        </p>
      );
  }
}

function SettingsText({ changes, scale }: { changes: Record<string, unknown>; scale: WeightScale }) {
  return (
    <>
      <p>{text("settings")}</p>
      <dl class="settings-list">
        {flattenSettings(changes).map(([path, value]) => (
          <div key={path}>
            <dt>{text.find(`setting.${path}`) ?? path}</dt>
            <dd>{describeSetting(path, value, scale)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

/** The description as a string, without the names of people. */
export function describeAction(
  { kind, description, url, role, changes }: Schemas["Action"],
  scale: WeightScale,
): string {
  switch (kind) {
    case "MANUAL":
      return description ?? "";
    case "WEBHOOK":
      return `${text("webhook")} ${url}`;
    case "ROLE":
      return text("role.short", { role: roleText(role ?? "MEMBER") });
    case "SETTINGS":
      return flattenSettings(changes ?? {})
        .map(([path, value]) => `${text.find(`setting.${path}`) ?? path}: ${describeSetting(path, value, scale)}`)
        .join("\n");
  }
}

/** Each setting of a patch by its path: `[["proposing.role", "AUTHOR"]]`. */
export function flattenSettings(changes: Record<string, unknown>, above = ""): [string, unknown][] {
  return Object.entries(changes).flatMap(([name, value]) => {
    const path = above + name;
    const isGroup = typeof value === "object" && value !== null && !Array.isArray(value) && path !== "defaultRules";
    return isGroup
      ? flattenSettings(value as Record<string, unknown>, `${path}.`)
      : [[path, value] as [string, unknown]];
  });
}

export function describeSetting(path: string, value: unknown, scale: WeightScale = {}): string {
  if (value === null) {
    return text("setting.none");
  }
  if (typeof value === "boolean") {
    return text(value ? "yes" : "no");
  }
  if (path === "defaultRules") {
    return votingSentences(value as Rules, undefined, scale).join(" ");
  }
  if (path === "token.delegation") {
    return text(value === "TOKEN" ? "yes" : "no");
  }
  if ((path === "proposing.threshold" || path === "token.minimum") && /^\d+$/.test(String(value))) {
    return formatWeight(String(value), scale);
  }
  if (path.endsWith("Seconds")) {
    return formatDuration(value as number);
  }
  if (Array.isArray(value)) {
    return value.length === 0 ? text("setting.none") : formatList(value.map((one) => nameOf(String(one))));
  }
  return typeof value === "number" || /^\d+$/.test(String(value))
    ? formatNumber(value as number | string)
    : nameOf(String(value));
}

function nameOf(value: string): string {
  return roleText.find(value as Role) ?? value;
}
