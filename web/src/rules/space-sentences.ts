// Describes the settings of a space in plain sentences.
import type { Schemas } from "../api/types";
import { formatDuration } from "../i18n/durations";
import { intlFormatter } from "../i18n/intl-cache";
import { messages } from "../i18n/messages";
import { formatWeight, type WeightScale } from "../i18n/weights";
import type { Rules } from "./presets";
import { formatRoles, formatRolesFrom } from "./role-names";
import type { Role } from "./roles";
import { durationSentence, votingSentences } from "./voting-sentences";

const text = messages<typeof import("../i18n/rules.en.json")>("rules");

type Settings = Schemas["SpaceSettings"];

/** The topics of the rules, in the order in which members meet them. */
export const CHAPTERS = ["belonging", "proposing", "voting", "carrying-out", "changing"] as const;

/** Routes that use it must load the messages of `roles` and `rules`. */
export function spaceSentences(
  space: Pick<Schemas["Space"], "visibility" | "joining"> & WeightScale,
  settings: Settings,
): Record<(typeof CHAPTERS)[number], string[]> {
  return {
    belonging: [
      text(`visibility.${space.visibility}`),
      text(settings.token ? "joining.token" : `joining.${space.joining}`),
    ],
    proposing: proposing(settings, space),
    voting: [
      ...timeSentences(settings.voting),
      ...votingSentences({ ...settings.defaultRules, token: settings.token } as Rules, undefined, space),
    ],
    "carrying-out": executionSentences(settings),
    changing: [text(settings.onlyByProposal ? "change.by-vote" : "change.by-admins"), text("change.later")],
  };
}

function proposing({ proposing: rule, signOffs, token }: Settings, scale: WeightScale): string[] {
  return compact(
    rule.role === "MEMBER"
      ? text(token ? "propose.followers" : "propose.all")
      : text("propose.some", { roles: formatRolesFrom(rule.role) }),
    BigInt(rule.threshold) > 0n &&
      (!token || rule.role === "MEMBER") &&
      text(token ? "propose.token" : "propose.weight", { weight: formatWeight(rule.threshold, scale) }),
    rule.openPerAuthor && text("propose.open", { count: rule.openPerAuthor }),
    rule.perAuthorPerDay && text("propose.daily", { count: rule.perAuthorPerDay }),
    signOffs.count > 0 &&
      (token ? text("sign.token", { number: signOffs.count }) : text("sign", { count: signOffs.count })),
    signOffs.count > 0 && signOffs.role !== "MEMBER" && text("sign.some", { roles: formatRolesFrom(signOffs.role) }),
  );
}

function timeSentences({ durationSeconds, timeZone }: NonNullable<Settings["voting"]> = {}): string[] {
  return compact(durationSentence(durationSeconds), timeZone && text("zone", { zone: zoneName(timeZone) }));
}

function executionSentences({ proposing: { actionsRole }, timelock }: Settings): string[] {
  const { challengeSeconds, minDelaySeconds, graceSeconds, vetoRoles } = timelock;
  return compact(
    text("actions", { roles: formatRolesFrom((actionsRole ?? "OWNER") as Role) }),
    vetoRoles.length > 0 && text("veto.roles", { roles: formatRoles(vetoRoles) }),
    challengeSeconds > 0 && text("veto.time", { time: formatDuration(challengeSeconds) }),
    minDelaySeconds > 0 && text("delay", { time: formatDuration(minDelaySeconds) }),
    text("grace", { time: formatDuration(graceSeconds) }),
  );
}

/** "Western European Time (Lisbon)": short names such as "WET" mean nothing to most people. */
function zoneName(zone: string): string {
  const format = intlFormatter("DateTimeFormat", { timeZone: zone, timeZoneName: "longGeneric" });
  const name = format.formatToParts().find(({ type }) => type === "timeZoneName")?.value ?? zone;
  const city = zone.split("/").at(-1)?.replaceAll("_", " ");
  return zone.includes("/") && !name.includes(city ?? "") ? `${name} (${city})` : name;
}

function compact(...sentences: unknown[]): string[] {
  return sentences.filter((sentence): sentence is string => typeof sentence === "string" && sentence !== "");
}
