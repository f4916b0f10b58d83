import { language } from "../../../../i18n/language";
import { loadMessages } from "../../../../i18n/messages";
import type { Meeting } from "../types";

/** Preloads the code for votes, so that all phones in a hall do not request it in the same second. */
export function preloadCode({ state, items }: Meeting): void {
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
