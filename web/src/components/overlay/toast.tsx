// Toasts: short messages that disappear by themselves.
import { messages } from "../../i18n/messages";
import { Store, useStore } from "../../store";
import { Icon } from "../picture/icon";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

interface Toast {
  id: number;
  message: string;
  tone: "good" | "danger";
}

const SHOWN_FOR_MS = 6000;
const toasts = new Store<readonly Toast[]>([]);
let lastId = 0;

/** Use it for confirmations. Anything that the user must act on belongs in the page. */
export function toast(message: string, tone: Toast["tone"] = "good"): void {
  const id = ++lastId;
  toasts.set([...toasts.value.slice(-2), { id, message, tone }]);
  setTimeout(() => dismiss(id), SHOWN_FOR_MS);
}

function dismiss(id: number): void {
  toasts.set(toasts.value.filter((one) => one.id !== id));
}

/** Always rendered, because screen readers only announce changes in an existing live region. */
export function ToastOutlet() {
  return (
    <div class="toasts" role="status" aria-live="polite">
      {useStore(toasts).map(({ id, message, tone }) => (
        <div key={id} class={`toast ${tone}`}>
          <Icon name={tone === "good" ? "check" : "alert"} />
          <span dir="auto">{message}</span>
          <button type="button" class="icon-button" onClick={() => dismiss(id)} aria-label={text("close")}>
            <Icon name="close" />
          </button>
        </div>
      ))}
    </div>
  );
}
