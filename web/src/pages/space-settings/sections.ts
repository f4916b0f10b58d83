// The sections of a space's settings, and which roles may open them.
import { canManage, canModerate, type Role } from "../../rules/roles";
import type { ManagedSpace } from "./managed-space";

interface SettingsSection {
  name: string;
  isOpenTo(role: Role | undefined, hasToken: boolean): boolean;
}

const isMember = (role: Role | undefined) => role !== undefined;
const managesRoster = (role: Role | undefined, hasToken: boolean) => canManage(role) && !hasToken;
const isAnyone = () => true;

/** In the order of the navigation. */
export const SECTION_GROUPS = [
  {
    name: "people",
    parts: [
      { name: "members", isOpenTo: canManage },
      { name: "invitations", isOpenTo: managesRoster },
      { name: "requests", isOpenTo: managesRoster },
      { name: "weights", isOpenTo: managesRoster },
    ],
  },
  {
    name: "deciding",
    parts: [
      { name: "rules", isOpenTo: canManage },
      { name: "decisions", isOpenTo: isMember },
      { name: "trustees", isOpenTo: isMember },
      { name: "auditors", isOpenTo: canManage },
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
export function sectionGroupsFor({ role, space }: ManagedSpace) {
  return SECTION_GROUPS.map(({ name, parts }) => ({
    name,
    parts: parts.filter((part: SettingsSection) => part.isOpenTo(role, Boolean(space.token))) as {
      name: SectionName;
    }[],
  })).filter(({ parts }) => parts.length > 0);
}

export function canOpenSection(name: SectionName, managed: ManagedSpace): boolean {
  return sectionGroupsFor(managed).some(({ parts }) => parts.some((part) => part.name === name));
}
