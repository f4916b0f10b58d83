import { Badge } from "../components/text/badge";
import { PersonById } from "./person";

/** Trustees, each with how far they are. */
export function TrusteeList({ of }: { of: readonly { userId: string; isDone: boolean; state: string }[] }) {
  return (
    <ul class="trustees">
      {of.map(({ userId, isDone, state }) => (
        <li key={userId}>
          <PersonById id={userId} />
          <Badge tone={isDone ? "good" : "quiet"}>{state}</Badge>
        </li>
      ))}
    </ul>
  );
}
