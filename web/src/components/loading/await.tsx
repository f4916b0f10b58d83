// Renders loaded data, or a fallback or an error in its place.
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import type { Loaded } from "../../loaded";
import { ErrorNotice } from "./error-notice";

interface Props<T> {
  of: Loaded<T>;
  /** Shown while loading. It should be as high as the content. */
  fallback: ComponentChildren;
  children: (data: T) => ComponentChildren;
}

/** Renders the data once it is loaded; until then the fallback, or the error. */
export function Await<T>({ of, fallback, children }: Props<T>) {
  if (of.data !== null) {
    return children(of.data);
  }
  return of.problem === null ? fallback : <ErrorNotice problem={of.problem} reload={of.reload} />;
}

/** Keeps the previous result while the next loads, so that a list does not vanish with each letter of a search. */
export function usePreviousWhileLoading<L extends Loaded<unknown>>(of: L): L {
  const last = useRef(of);
  if (of.data !== null || of.problem !== null) {
    last.current = of;
  }
  return last.current;
}
