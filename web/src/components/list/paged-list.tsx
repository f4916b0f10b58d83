// Renders the result of `useList`, with its loading, empty and error states and a button for the next page.
import { type ComponentChildren, Fragment } from "preact";
import { messages } from "../../i18n/messages";
import type { LoadedList } from "../../loaded";
import { Button } from "../form/button";
import { Await } from "../loading/await";
import { ErrorNotice } from "../loading/error-notice";
import { Skeleton } from "../loading/skeleton";

const text = messages<typeof import("../../i18n/common.en.json")>("common");

interface Props<T> {
  of: LoadedList<T>;
  /** Shown if the list is empty. */
  empty: ComponentChildren;
  /** The number of text lines in a row, so that the loading skeleton has the same height. */
  lines?: 1 | 2 | 3;
  /** Whether to leave out the styles of cards, for items such as sections. */
  isPlain?: boolean;
  /** Replaces the default `ul` around the items, for example with a `PeopleTable`. */
  frame?(items: ComponentChildren): ComponentChildren;
  children(item: T): ComponentChildren;
}

/** Items are keyed by their `id`. Items without one need `keyOf`. */
type KeyProp<T> = { keyOf(item: T): string } | { of: LoadedList<{ id: string }>; keyOf?: undefined };

export function PagedList<T>(props: Props<T> & KeyProp<T>) {
  const { of, keyOf = (item) => (item as { id: string }).id, empty, lines = 2, isPlain, frame, children } = props;
  return (
    <Await of={of} fallback={<Skeleton rows={6} lines={lines} />}>
      {(items) =>
        items.length === 0 ? (
          empty
        ) : (
          <>
            {frame ? (
              frame(items.map((item) => <Fragment key={keyOf(item)}>{children(item)}</Fragment>))
            ) : (
              <ul class={isPlain ? undefined : "cards"}>
                {items.map((item) => (
                  <li key={keyOf(item)}>{children(item)}</li>
                ))}
              </ul>
            )}
            {of.problem && <ErrorNotice problem={of.problem} reload={of.loadMore} />}
            {of.hasMore && !of.problem && (
              <Button kind="more" label={text("more")} onClick={of.loadMore} aria-busy={of.isLoadingMore} />
            )}
          </>
        )
      }
    </Await>
  );
}
