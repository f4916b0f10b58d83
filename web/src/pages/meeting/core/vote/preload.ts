import { language } from "../../../../i18n/language";
import { loadMessages } from "../../../../i18n/messages";
import type { Meeting } from "../types";

/** Preloads the voting code, so that the attendees' phones do not all request it when a vote opens. */
export function preloadVotingCode({ state, items }: Meeting): void {
  if (state === "NOTICED") {
    const hasSecret = items.some(({ voting }) => voting?.rules?.secret);
    void Promise.allSettled([
      import("../../../../components/text/markdown"),
      import("./loaded-result"),
      loadMessages(["result"], language()),
      hasSecret && import("../../../proposal/vote/secret/voter"),
      hasSecret && import("../../../../audit/own-receipt"),
    ]);
  }
}
