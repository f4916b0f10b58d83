import type { Schemas } from "../../../api/types";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/notifications.en.json")>("notifications");

/** The reason of a notification. The platform says in English why a token's vote has failed, so that is translated. */
export function reasonOf({ kind, reason }: Pick<Schemas["Notification"], "kind" | "reason">): string | null {
  const cause = kind === "RESULT" && (["nodes", "holders", "supply"] as const).find((word) => reason?.includes(word));
  return cause ? text(`failed.${cause}`) : reason;
}
