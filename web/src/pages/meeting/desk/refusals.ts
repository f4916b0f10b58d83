// Error messages for the check-in desk: why the server refused an entry, and what to do instead.
import type { Problem } from "../../../api/problem";
import { messages } from "../../../i18n/messages";
import { describeFieldErrors } from "../register/officer-input";

const text = messages<typeof import("../../../i18n/meeting-desk.en.json")>("meeting-desk");

/** The message for a refusal. Confirm and undo get their own, as "choose another holder" fits only a new proxy. */
export function describeDeskRefusal(
  problem: Parameters<typeof describeFieldErrors>[0],
  act?: "confirm" | "undo",
): string | null {
  const { code, extensions } = problem as Problem;
  if (act && (code === "proxy-chain" || code === "proxy-limit")) {
    return text(`misfit.${act}`);
  }
  return code === "proxy-chain" && extensions.held ? text("holds-others") : describeFieldErrors(problem);
}
