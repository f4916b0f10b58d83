// The sections of a space's settings, and which roles may open them.
import { canManage, canModerate, type Role } from "../../rules/roles";

interface SettingsSection {
  name: string;
  isOpenTo(role: Role | undefined): boolean;
}

const isMember = (role: Role | undefined) => role !== undefined;
const isAnyone = () => true;

/** In the order of the navigation. */
export const SECTION_GROUPS = [
  {
    name: "people",
    parts: [
      { name: "members", isOpenTo: canManage },
      { name: "invitations", isOpenTo: canManage },
      { name: "requests", isOpenTo: canManage },
      { name: "weights", isOpenTo: canManage },
    ],
  },
  {
    name: "deciding",
    parts: [
      { name: "rules", isOpenTo: canManage },
      { name: "decisions", isOpenTo: isMember },
      { name: "trustees", isOpenTo: isMember },
      { name: "comments", isOpenTo: canModerate },
    ],
  },
  {
    name: "space",
    parts: [
      { name: "about", isOpenTo: canManage },
      { name: "exports", isOpenTo: isAnyone },
      { name: "webhooks", isOpenTo: canManage },
    ],
  },
] as const satisfies { name: string; parts: readonly SettingsSection[] }[];

export type SectionName = (typeof SECTION_GROUPS)[number]["parts"][number]["name"];

/** The groups, reduced to the sections that `role` may open. */
export function sectionGroupsFor(role: Role | undefined) {
  return SECTION_GROUPS.map(({ name, parts }) => ({
    name,
    parts: parts.filter((part: SettingsSection) => part.isOpenTo(role)) as { name: SectionName }[],
  })).filter(({ parts }) => parts.length > 0);
}

export function canOpenSection(name: SectionName, role: Role | undefined): boolean {
  return sectionGroupsFor(role).some(({ parts }) => parts.some((part) => part.name === name));
}
