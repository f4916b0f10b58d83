import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Button } from "../../components/form/button";
import { Field } from "../../components/form/field";
import { Form, type FormValues } from "../../components/form/form";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Dialog } from "../../components/overlay/dialog";
import { toast } from "../../components/overlay/toast";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");
const LIMITS = ["members", "openProposals", "invitationsPerDay"] as const;

/** A button and dialog that edit a space's limits: members, open proposals and invitations per day. */
export function LimitsButton({ spaceId, name }: { spaceId: string; name: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        kind="small"
        label={text("limits")}
        aria-label={text("limits.of", { name })}
        onClick={() => setOpen(true)}
      />
      {isOpen && (
        <Dialog title={text("limits.of", { name })} onClose={() => setOpen(false)}>
          <LimitsForm spaceId={spaceId} onDone={() => setOpen(false)} />
        </Dialog>
      )}
    </>
  );
}

function LimitsForm({ spaceId, onDone }: { spaceId: string; onDone(): void }) {
  const path = { spaceId };
  const limits = useGet("/api/v1/operator/spaces/{spaceId}/limits", { path });
  const save = async (values: FormValues) => {
    const body: Schemas["LimitsRequest"] = {};
    for (const limit of LIMITS) {
      const value = values[limit];
      if (value) {
        body[limit] = Number(value);
      }
    }
    await api.put("/api/v1/operator/spaces/{spaceId}/limits", { path, body, ifMatch: limits.etag });
    toast(text("limits.done"));
    onDone();
  };
  return (
    <Await of={limits} fallback={<Skeleton rows={3} lines={1} />}>
      {(found) => (
        <Form action={text("save")} onSubmit={save}>
          <p>{text("limits.what")}</p>
          {LIMITS.map((limit) => (
            <Field
              key={limit}
              type="number"
              min={0}
              name={limit}
              label={text(`limits.${limit}`)}
              hint={text("limits.usual", { count: found.defaults[limit] })}
              title={text("limits.form")}
              defaultValue={found[limit] === null ? "" : String(found[limit])}
              dir="ltr"
            />
          ))}
        </Form>
      )}
    </Await>
  );
}
