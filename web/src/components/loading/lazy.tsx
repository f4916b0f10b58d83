import type { ComponentChildren, ComponentType } from "preact";
import { useCallback, useEffect, useState } from "preact/hooks";
import { language } from "../../i18n/language";
import { loadMessages } from "../../i18n/messages";
import { ErrorNotice } from "./error-notice";
import { useNearViewport } from "./use-near-viewport";

/**
 * Wraps a component so that its code and its translations (`areas`) load when it nears the viewport: `const Comments =
 * lazy(() => import("./comments"), ["comments"], <Skeleton />)`.
 */
export function lazy<P extends object>(
  load: () => Promise<{ default: ComponentType<P> }>,
  areas: readonly string[],
  fallback: ComponentChildren,
  when: "near" | "at-once" = "near",
): ComponentType<P> {
  let loaded: ComponentType<P> | null = null;
  return function Lazy(props: P) {
    const [placeholder, isNear] = useNearViewport<HTMLDivElement>();
    const [Component, setComponent] = useState(() => loaded);
    const [problem, setProblem] = useState<Error | null>(null);
    const begin = useCallback(() => {
      setProblem(null);
      Promise.all([load(), loadMessages(areas, language())]).then(
        ([file]) => {
          loaded = file.default;
          setComponent(() => file.default);
        },
        (cause) => setProblem(Object.assign(new Error(String(cause)), { code: "no-answer" })),
      );
    }, []);
    // biome-ignore lint/correctness/useExhaustiveDependencies: it loads once
    useEffect(() => {
      // The URL's fragment may point into this component.
      if (Component === null && (isNear || when === "at-once" || location.hash !== "")) {
        begin();
      }
    }, [begin, isNear]);
    if (Component !== null) {
      return <Component {...props} />;
    }
    return (
      <div ref={placeholder} data-lazy={!problem}>
        {problem ? <ErrorNotice problem={problem} reload={begin} /> : fallback}
      </div>
    );
  };
}
