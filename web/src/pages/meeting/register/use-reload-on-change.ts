import { useCallback, useRef, useState } from "preact/hooks";
import { usePolling } from "../../../components/loading/use-polling";

/** Reloads after `value` has changed, but only every few seconds: in a full hall it changes all the time. */
export function useReloadOnChange(value: string | number, reload: () => void): void {
  const [seen, setSeen] = useState(value);
  const latest = useRef(value);
  latest.current = value;
  const catchUp = useCallback(() => {
    setSeen(latest.current);
    reload();
  }, [reload]);
  usePolling(catchUp, seen !== value);
}
