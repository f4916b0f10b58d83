import { language } from "../../../../i18n/language";
import { loadMessages } from "../../../../i18n/messages";
import type { Meeting } from "../types";

/** Loads the code that the votes will need, so that a whole hall does not ask for it in the same second. */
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
