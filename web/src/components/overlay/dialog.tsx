// The modal dialog, and `confirm()`, which asks a yes-or-no question in one.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { messages } from "../../i18n/messages";
import { Store, useStore } from "../../store";
import { Button } from "../form/button";
import { Icon } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

interface Props {
  title: string;
  onClose(): void;
  children: ComponentChildren;
}

/** The browser traps the focus inside, and restores it on close. */
export function Dialog({ title, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current;
    element?.showModal();
    // Only a dialog that is closed before it is removed gives the focus back.
    return () => element?.close();
  }, []);
  const close = () => dialog.current?.close();
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the browser closes it by Escape
    <dialog
      ref={dialog}
      aria-label={title}
      onClose={onClose}
      onClick={(event) => event.target === dialog.current && close()}
    >
      <div class="dialog">
        <header>
          <h2>{title}</h2>
          <button type="button" class="icon-button" onClick={close} aria-label={text("close")}>
            <Icon name="close" />
          </button>
        </header>
        {children}
      </div>
    </dialog>
  );
}

interface Confirmation {
  title: string;
  /** Explains the consequence, and whether it can be undone. */
  body?: ComponentChildren;
  /** The button's label: name the action, never "OK". */
  action: string;
  isDangerous?: boolean;
  answer(yes: boolean): void;
}

const question = new Store<Confirmation | null>(null);

/** Asks before something that is hard to undo: `if (await confirm({ title, body, action })) …` */
export function confirm(ask: Omit<Confirmation, "answer">): Promise<boolean> {
  return new Promise((answer) => question.set({ ...ask, answer }));
}

/** Renders the dialog of `confirm`. The app has one. */
export function ConfirmOutlet() {
  const asked = useStore(question);
  return asked && <ConfirmDialog key={asked.title} {...asked} />;
}

function ConfirmDialog({ title, body, action, isDangerous, answer }: Confirmation) {
  const [isAnswered, setAnswered] = useState(false);
  const end = (yes: boolean) => {
    if (!isAnswered) {
      setAnswered(true);
      question.set(null);
      answer(yes);
    }
  };
  return (
    <Dialog title={title} onClose={() => end(false)}>
      {body && <div class="prose">{body}</div>}
      <div class="row end">
        <Button label={text("cancel")} onClick={() => end(false)} />
        <Button kind={isDangerous ? "danger" : "primary"} label={action} onClick={() => end(true)} />
      </div>
    </Dialog>
  );
}
