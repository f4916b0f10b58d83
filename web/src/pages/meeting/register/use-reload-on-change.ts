import { useCallback, useRef, useState } from "preact/hooks";
import { usePolling } from "../../../components/loading/use-polling";

/** Reloads when `value` changes, at most every few seconds: in a large meeting it changes constantly. */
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
