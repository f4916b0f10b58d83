import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { ActionText } from "../../proposal/actions/action-text";

const text = messages<typeof import("../../../i18n/write.en.json")>("write");

interface Props {
  actions: Schemas["Action"][];
  scale: WeightScale;
  onChange(actions: Schemas["Action"][]): void;
}

/** The actions of a draft, which are executed if it is accepted. */
export default function ActionList({ actions, scale, onChange }: Props) {
  return (
    <section class="stack tight">
      <h2>{text("actions")}</h2>
      <ol class="cards">
        {actions.map((action, i) => (
          <li key={i} class="card action-head">
            <div>
              <ActionText action={action} scale={scale} />
            </div>
            <Button
              kind="small"
              label={text("actions.remove")}
              onClick={() => onChange(actions.filter((one) => one !== action))}
            />
          </li>
        ))}
      </ol>
    </section>
  );
}
