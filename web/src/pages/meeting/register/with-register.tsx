// Loads the register (all members and invitees) for a meeting's officer pages, and shows members' names from it.

import type { ComponentChildren } from "preact";
import { usePerson } from "../../../api/lookups";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import type { LiveMeeting } from "../core/use-meeting";
import { type MemberRegister, useRegister } from "./use-register";

export interface OfficerProps {
  live: LiveMeeting;
  register: MemberRegister;
}

interface WithRegisterProps {
  live: LiveMeeting;
  children(register: MemberRegister, reload: () => void): ComponentChildren;
}

export function WithRegister({ live, children }: WithRegisterProps) {
  const loaded = useRegister(live);
  return (
    <Await of={loaded} fallback={<Skeleton rows={3} lines={1} />}>
      {(register) => <div class="stack officers">{children(register, loaded.reload)}</div>}
    </Await>
  );
}

/** Shows a member's name. Fetches it if the register lacks the person, such as a former member. */
export function MemberName({ id, register }: { id: string; register?: MemberRegister | undefined }) {
  const known = register?.byId.get(id)?.name;
  const fetched = usePerson(known === undefined ? id : null);
  return <bdi>{known ?? fetched?.displayName ?? "…"}</bdi>;
}
