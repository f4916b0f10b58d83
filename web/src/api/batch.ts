/** How many ids go into one request. */
const MAX_IDS = 50;

/**
 * Joins the lookups that begin at the same time into one request. A lookup gives null if the answer leaves its id out, or
 * if the request fails.
 */
export function batched<T>(
  load: (ids: string[]) => Promise<{ data: { items: T[] } }>,
  idOf: (item: T) => string,
): (id: string) => Promise<T | null> {
  let open: { ids: Set<string>; items: Promise<T[]> } | null = null;
  return async (id) => {
    if (open === null || open.ids.size >= MAX_IDS) {
      const ids = new Set<string>();
      const items = new Promise((done) => setTimeout(done)).then(async () => {
        open = open?.ids === ids ? null : open;
        return (await load([...ids]).catch(() => null))?.data.items ?? [];
      });
      open = { ids, items };
    }
    open.ids.add(id);
    return (await open.items).find((item) => idOf(item) === id) ?? null;
  };
}
