// The list of an audit's checks, each marked as passed, failed or running.
import type { ComponentChildren } from "preact";
import { Icon } from "../../../components/picture/icon";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/check.en.json")>("check");

/** One check. `isRight` is null while it is running. */
export interface Finding {
  title: string;
  isRight: boolean | null;
  more?: ComponentChildren;
}

export function FindingList({ of }: { of: readonly Finding[] }) {
  return (
    <ul class="findings">
      {of.map(({ title, isRight, more }) => (
        <li key={title} class={isRight === null ? "" : isRight ? "right" : "wrong"}>
          <Icon name={isRight === null ? "clock" : isRight ? "check" : "alert"} />
          <div>
            <p>
              {title} <strong>{text(isRight === null ? "working" : isRight ? "right" : "wrong")}</strong>
            </p>
            {more}
          </div>
        </li>
      ))}
    </ul>
  );
}

export function Hash({ of }: { of: string | null }) {
  return of && <code class="hash">{of}</code>;
}
