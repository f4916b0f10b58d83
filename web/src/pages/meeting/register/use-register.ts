// Loads the register: the list of all members and invitees of a meeting's space, for the meeting's officers.

import { useCallback, useEffect, useState } from "preact/hooks";
import { loadAllPages } from "../../../api/all-pages";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import { usePolling } from "../../../components/loading/use-polling";
import { language } from "../../../i18n/language";
import type { Loaded } from "../../../loaded";
import type { Meeting } from "../core/types";
import type { LiveMeeting } from "../core/use-meeting";
import { createPeopleSearch, lastNameFirst, withDistinctNames } from "./people-search";

export type RegisterEntry = Schemas["RegisterEntry"];

export interface MemberRegister {
  /** Sorted by last name. */
  people: readonly RegisterEntry[];
  byId: ReadonlyMap<string, RegisterEntry>;
  /** Returns "…" for a person who is not in the register. */
  nameOf(id: string): string;
  search(typed: string): readonly RegisterEntry[];
  /** Leaves out invitees. */
  searchMembers(typed: string): readonly RegisterEntry[];
}

export async function loadRegister({ id, spaceId }: Pick<Meeting, "id" | "spaceId">): Promise<RegisterEntry[]> {
  const people = await loadAllPages((cursor) =>
    api.get("/api/v1/spaces/{idOrSlug}/meetings/{meetingId}/register", {
      path: { idOrSlug: spaceId, meetingId: id },
      query: { cursor },
    }),
  );
  const { compare } = new Intl.Collator(language(), { numeric: true });
  return people
    .map((person) => ({ person, key: lastNameFirst(person.name) }))
    .sort((a, b) => compare(a.key, b.key))
    .map(({ person }) => person);
}

function registerOf(entries: readonly RegisterEntry[]): MemberRegister {
  const people = withDistinctNames(entries);
  const byId = new Map(people.map((one) => [one.id, one]));
  const search = createPeopleSearch(people);
  return {
    people,
    byId,
    nameOf: (id) => byId.get(id)?.name ?? "…",
    search,
    searchMembers: (typed) => search(typed).filter(({ invited }) => !invited),
  };
}

/** Loads the register, and reloads it when the meeting's live member count or total weight changes. */
export function useRegister({ meeting: { id, spaceId }, floor }: LiveMeeting): Loaded<MemberRegister> {
  const [data, setData] = useState<MemberRegister | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [reloads, setReloads] = useState(0);
  const { members, totalWeight } = floor?.attendance ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: the last three tell that the register has changed
  useEffect(() => {
    let isCurrent = true;
    setProblem(null);
    loadRegister({ id, spaceId }).then(
      (entries) => isCurrent && setData(registerOf(entries)),
      (cause) => isCurrent && setProblem(cause),
    );
    return () => {
      isCurrent = false;
    };
  }, [id, spaceId, members, totalWeight, reloads]);
  const reload = useCallback(() => setReloads((last) => last + 1), []);
  usePolling(reload, problem instanceof Problem && problem.isTransient);
  return { data, problem, reload };
}
