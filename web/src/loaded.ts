// The state of data that is loading. `api/` produces it, and `components/` render it.

export interface Loaded<T> {
  /** Null until it has arrived. */
  data: T | null;
  /** The error of the last request. Earlier `data` stays. */
  problem: Error | null;
  reload(): void;
}

export interface LoadedList<T> extends Loaded<T[]> {
  hasMore: boolean;
  isLoadingMore: boolean;
  loadMore(): void;
}
