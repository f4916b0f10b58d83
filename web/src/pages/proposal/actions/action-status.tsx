// One action of an accepted proposal, with its status and its failed attempts.
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import { FormButton } from "../../../components/form/form-button";
import { toast } from "../../../components/overlay/toast";
import { Badge, type Tone } from "../../../components/text/badge";
import { PersonName } from "../../../connected/person";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import { ReasonField } from "../reason-field";
import { ActionText } from "./action-text";

const text = messages<typeof import("../../../i18n/actions.en.json")>("actions");

const TONES: Record<Schemas["ActionStatus"], Tone> = { PENDING: "info", DONE: "good", FAILED: "danger" };

interface Props {
  id: string;
  action: Schemas["ExecutedAction"];
  /** Whether the user may mark this manual action as done. */
  canMarkDone: boolean;
  scale: WeightScale;
  zone: string | null | undefined;
  onChange(): void;
}

export function ActionStatus({ id, action, canMarkDone, scale, zone, onChange }: Props) {
  const { status, attempts, doneAt, doneBy, note, position } = action;
  const send = async ({ reason = "" }) => {
    const path = { id, position };
    await api.post("/api/v1/proposals/{id}/actions/{position}/done", { path, body: { note: reason } });
    toast(text("ticked"));
    onChange();
  };
  return (
    <>
      <div class="action-head">
        <div>
          <ActionText action={action.action} scale={scale} />
        </div>
        <Badge tone={TONES[status]}>{text(`status.${status}`)}</Badge>
      </div>
      {doneBy && doneAt && <DoneBy id={doneBy} at={formatTime(new Date(doneAt), zone ?? undefined)} note={note} />}
      {status !== "DONE" && attempts.length > 0 && <Attempts of={attempts} zone={zone} />}
      {canMarkDone && (
        <div>
          <FormButton label={text("tick")} title={text("tick.title")} draft={`done/${id}/${position}`} onSubmit={send}>
            <p>{text("tick.hint")}</p>
            <ReasonField label={text("tick.note")} />
          </FormButton>
        </div>
      )}
    </>
  );
}

function DoneBy({ id, at, note }: { id: string; at: string; note: string | null }) {
  return (
    <div class="quiet small">
      <p>{text.with("done-by", { name: <PersonName id={id} />, at })}</p>
      {note && <p dir="auto">{note}</p>}
    </div>
  );
}

/** Lists the failed attempts. The webhook receiver's responses are shown untranslated. */
function Attempts({ of, zone }: { of: readonly Schemas["Attempt"][]; zone: string | null | undefined }) {
  return (
    <details>
      <summary>{text("attempts", { count: of.length })}</summary>
      <ol class="attempts">
        {of.map(({ attempt, startedAt, result, detail }) => (
          <li key={attempt}>
            <span>{formatTime(new Date(startedAt), zone ?? undefined)}</span> ·{" "}
            {text(result === null ? "result.none" : `result.${result}`)}
            {detail && (
              <span class="quiet small" dir="auto">
                {detail}
              </span>
            )}
          </li>
        ))}
      </ol>
    </details>
  );
}
