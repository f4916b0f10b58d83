import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/notifications.en.json")>("notifications");

/** A notification's reason. The server explains a failed token vote in English, so this translates it by keyword. */
export function translatedReason({ kind, reason }: Pick<Schemas["Notification"], "kind" | "reason">): string | null {
  const cause = kind === "RESULT" && (["nodes", "holders", "supply"] as const).find((word) => reason?.includes(word));
  return cause ? text(`failed.${cause}`) : reason;
}
