import { useState } from "preact/hooks";
import { type Account, endSession } from "../../../api/account/session";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { Button } from "../../../components/form/button";
import { Field } from "../../../components/form/field";
import { Form } from "../../../components/form/form";
import { Dialog } from "../../../components/overlay/dialog";
import { toast } from "../../../components/overlay/toast";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import { navigate } from "../../../shell/router";

const text = messages<typeof import("../../../i18n/settings.en.json")>("settings");

const CONSEQUENCES = ["name", "votes", "texts", "spaces", "final"] as const;
const CONSEQUENCES_FOR_WALLETS = ["name", "wallet.votes", "texts", "wallet.again"] as const;

/** The section that closes the user's account, after listing what is deleted and what stays. */
export function CloseAccountSection({ user }: { user: Account }) {
  const [isDialogOpen, setDialogOpen] = useState(false);
  return (
    <Section title={text("close")}>
      <div class="prose">
        <ul>
          {(user.wallet ? CONSEQUENCES_FOR_WALLETS : CONSEQUENCES).map((one) => (
            <li key={one}>{text(`close.${one}`)}</li>
          ))}
        </ul>
      </div>
      <p>
        <Button kind="danger" label={text("close.do")} onClick={() => setDialogOpen(true)} />
      </p>
      {isDialogOpen && <ConfirmDialog user={user} onClose={() => setDialogOpen(false)} />}
    </Section>
  );
}

/** The user must type their handle, which prevents accidents. */
function ConfirmDialog({ user: { handle, wallet }, onClose }: { user: Account; onClose(): void }) {
  const [isLastOwner, setLastOwner] = useState(false);
  const send = async () => {
    try {
      await api.delete("/api/v1/users/me");
    } catch (problem) {
      setLastOwner(problem instanceof Problem && problem.code === "last-owner");
      throw problem;
    }
    endSession();
    toast(text("close.done"));
    await navigate("/");
  };
  const validateTypedHandle = ({ target }: Event) => {
    if (target instanceof HTMLInputElement) {
      const isRight = target.value.trim().replace(/^@/, "").toLowerCase() === handle;
      target.setCustomValidity(isRight || target.value === "" ? "" : text("close.wrong", { handle }));
    }
  };
  return (
    <Dialog title={text(wallet ? "close" : "close.title")} onClose={onClose}>
      <p>{text(wallet ? "close.wallet.again" : "close.final")}</p>
      <div class="dangerous" onInput={validateTypedHandle}>
        <Form action={text("close.do")} onSubmit={send}>
          <Field
            name="handle"
            label={text("close.write", { handle })}
            autocomplete="off"
            autocapitalize="none"
            dir="ltr"
            required
            autofocus
          />
        </Form>
      </div>
      {isLastOwner && <a href="/spaces">{text("close.owner")}</a>}
    </Dialog>
  );
}
