import type { ComponentChildren } from "preact";
import { messages } from "../../i18n/messages";
import { Icon, type IconName } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

interface Props {
  icon?: IconName;
  tone?: "info" | "good" | "danger";
  /** The button or link that fixes the problem. */
  remedy?: ComponentChildren;
  /** Folded below "Details". */
  details?: ComponentChildren;
  children: ComponentChildren;
}

const asBlock = (content: ComponentChildren) => (typeof content === "string" ? <p>{content}</p> : content);

/** A highlighted sentence, for information, success or a warning. A page has at most one. */
export function Notice({ icon = "alert", tone = "info", remedy, details, children }: Props) {
  return (
    <div class={`notice ${tone}`}>
      <Icon name={icon} />
      <div>
        {asBlock(children)}
        {remedy && <div class="row">{remedy}</div>}
        {details && (
          <details>
            <summary>{text("details")}</summary>
            <div class="stack">{asBlock(details)}</div>
          </details>
        )}
      </div>
    </div>
  );
}
