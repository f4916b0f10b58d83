import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { api } from "../../../../api/client";
import type { Problem } from "../../../../api/problem";
import { useIdempotencyKey } from "../../../../api/use-idempotency-key";
import { Field, TextArea } from "../../../../components/form/field";
import type { FormValues } from "../../../../components/form/form";
import { FormButton } from "../../../../components/form/form-button";
import { toast } from "../../../../components/overlay/toast";
import { messages } from "../../../../i18n/messages";
import type { Amendment, Item } from "../types";
import type { LiveMeeting } from "../use-meeting";
import { hasOwnOptions } from "./subjects";
import { WordingDiff } from "./wording-diff";

const text = messages<typeof import("../../../../i18n/meeting.en.json")>("meeting");

interface Props {
  live: LiveMeeting;
  item: Item;
  /** The amendment to reword. */
  amendment?: Amendment;
  label?: string;
  /** Extra form fields, such as `moverId` (the member who proposes the amendment). */
  children?: ComponentChildren;
}

/** A button with a dialog in which the user edits an item's text to propose or reword an amendment. */
export function AmendmentButton({
  live,
  item,
  amendment,
  label = text(amendment ? "reword" : "amend"),
  children,
}: Props) {
  const keyOf = useIdempotencyKey();
  const currentHashes = { baseHash: item.text.hash, ...(amendment && { replacesHash: amendment.text.hash }) };
  /** The hashes of the texts when the form opened. Null after the server has reported newer texts. */
  const hashesAtOpening = useRef<typeof currentHashes | null>(null);
  const { id } = live.meeting;
  const send = async ({ title = "", body = "", choices, moverId }: FormValues) => {
    const options = choices?.split("\n").flatMap((line) => line.trim() || []);
    const wording = {
      ...(hashesAtOpening.current ?? currentHashes),
      title,
      body,
      ...(options && { choices: options }),
    };
    const newAmendment = { ...wording, itemId: item.id, ...(moverId && { moverId }) };
    try {
      const { data } = await (amendment
        ? api.put("/api/v1/meetings/{id}/amendments/{amendmentId}", {
            path: { id, amendmentId: amendment.id },
            body: wording,
          })
        : api.post("/api/v1/meetings/{id}/amendments", {
            path: { id },
            body: newAmendment,
            key: keyOf([newAmendment, withdrawals(item)]),
          }));
      live.apply(data);
      toast(text("amend.done"));
    } catch (cause) {
      if ((cause as Problem).code === "text-changed") {
        hashesAtOpening.current = null;
        live.reload();
      }
      throw cause;
    }
  };
  const start = amendment?.baseHash === item.text.hash ? amendment.text : item.text;
  return (
    <FormButton
      label={label}
      title={label}
      action={text("amend.send")}
      draft={`amendment/${amendment?.id ?? item.id}`}
      onSubmit={send}
    >
      <WordingFields
        item={item}
        start={start}
        onOpen={() => {
          hashesAtOpening.current = currentHashes;
        }}
      />
      {children}
    </FormButton>
  );
}

/** Part of the idempotency key: the same wording after a withdrawal is a new amendment, not a retry. */
const withdrawals = ({ amendments }: Item) => amendments.filter(({ state }) => state === "WITHDRAWN").length;

interface FieldsProps {
  item: Item;
  start: Item["text"];
  onOpen(): void;
}

/** The title, text and option fields. If someone changed the text since the form opened, shows the diff above. */
function WordingFields({ item, start: latest, onOpen }: FieldsProps) {
  const [start] = useState(latest);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the form opens
  useEffect(onOpen, []);
  return (
    <>
      {latest.hash !== start.hash && (
        <div class="ballot-paper">
          <p class="quiet small">{text("amend.changed")}</p>
          <WordingDiff before={start} after={latest} />
        </div>
      )}
      <Field name="title" label={text("amend.title")} defaultValue={start.title} required />
      <TextArea name="body" label={text("amend.body")} defaultValue={start.body} />
      {hasOwnOptions(item) && (
        <TextArea name="choices" label={text("amend.choices")} defaultValue={start.choices.join("\n")} required />
      )}
    </>
  );
}
