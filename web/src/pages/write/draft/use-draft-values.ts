// Autosaves a draft: to the device when typing pauses, and to the server too after the first manual save.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { readDraft, removeDraft, writeDraftDebounced } from "../../../components/form/drafts";
import type { Rules } from "../draft-rules";
import { saveDuration } from "../time/duration";
import type { DraftSession } from "./draft-session";
import type { DraftValues } from "./draft-values";
import { draftContentOf, validateDraft } from "./draft-values";

/** The interval is long, because each save on the server creates a version. */
const AUTOSAVE_INTERVAL_MS = 60_000;

/** `name` is the key under which the device stores the input until the draft has an id. */
export function useDraftValues(
  session: DraftSession,
  name: string,
  initial: DraftValues,
  settings: Schemas["SpaceSettings"],
) {
  const key = () => (session.proposal ? `write/${session.proposal.id}/text` : `write/${name}`);
  const [restored, setRestored] = useState(() => readDraft<Partial<DraftValues>>(key()));
  const [values, setValues] = useState({ ...initial, ...restored });
  const latest = useRef({ values, isChanged: false }).current;

  const change = (changed: Partial<DraftValues>) => {
    latest.values = { ...latest.values, ...changed };
    latest.isChanged = true;
    setValues(latest.values);
    writeDraftDebounced(key(), () => latest.values);
  };
  const forget = () => {
    latest.isChanged = false;
    removeDraft(key());
    setRestored(null);
  };
  const save = async (moreRules: Rules = {}) => {
    const [sent, keyBefore] = [latest.values, key()];
    const saved = await session.save(draftContentOf({ ...sent, rules: { ...sent.rules, ...moreRules } }, settings));
    saveDuration(saved.id, sent.length, saved.endsAt);
    removeDraft(keyBefore);
    latest.values === sent ? forget() : change({});
    return saved;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: `latest` has the current values
  useEffect(() => {
    const autosave = () => {
      if (
        session.proposal &&
        latest.isChanged &&
        !session.isPublishing &&
        validateDraft(latest.values, settings).length === 0
      ) {
        // After a failure the input stays on this device.
        save().catch(() => {});
      }
    };
    const timer = setInterval(autosave, AUTOSAVE_INTERVAL_MS);
    document.addEventListener("visibilitychange", autosave);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", autosave);
      autosave();
    };
  }, []);
  const undo = () => {
    change(initial);
    forget();
  };
  return { values, change, save, forget, undo: restored && undo };
}
