/** Loads every page of a list, one after the other, and returns all items. The first cursor is undefined. */
export async function loadAllPages<T>(
  load: (cursor: string | undefined) => Promise<{ data: { items: T[]; nextCursor?: string | null } }>,
): Promise<T[]> {
  const all: T[] = [];
  let cursor: string | undefined;
  do {
    const { data } = await load(cursor);
    all.push(...data.items);
    cursor = data.nextCursor ?? undefined;
  } while (cursor);
  return all;
}
