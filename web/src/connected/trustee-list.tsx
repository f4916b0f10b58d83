import type { ComponentChildren } from "preact";
import { Badge } from "../components/text/badge";
import { PersonById } from "./person";

interface Trustee {
  userId: string;
  isDone: boolean;
  state: string;
  actions?: ComponentChildren;
}

/** Lists trustees with their progress. */
export function TrusteeList({ of }: { of: readonly Trustee[] }) {
  return (
    <ul class="trustees">
      {of.map(({ userId, isDone, state, actions }) => (
        <li key={userId}>
          <PersonById id={userId} />
          <span class="row">
            <Badge tone={isDone ? "good" : "quiet"}>{state}</Badge>
            {actions}
          </span>
        </li>
      ))}
    </ul>
  );
}
