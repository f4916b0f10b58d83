// Wraps the browser's storage so that it never throws. The real one throws if cookies are blocked or it is full, and is
// null in some in-app browsers.

function guarded(name: "localStorage" | "sessionStorage") {
  /** Values that the browser refused. They last until the page is reloaded. */
  const refused = new Map<string, string>();
  return {
    getItem(key: string): string | null {
      try {
        return refused.get(key) ?? globalThis[name].getItem(key);
      } catch {
        return null;
      }
    },
    /** Returns whether the value survives a reload. */
    setItem(key: string, value: string): boolean {
      try {
        globalThis[name].setItem(key, value);
        refused.delete(key);
        return true;
      } catch {
        refused.set(key, value);
        return false;
      }
    },
    removeItem(key: string): void {
      refused.delete(key);
      try {
        globalThis[name].removeItem(key);
      } catch {
        // Nothing was stored.
      }
    },
  };
}

export const deviceStorage = guarded("localStorage");
export const tabStorage = guarded("sessionStorage");

/** Whether this browser refuses to store anything. */
export function isStorageBlocked(): boolean {
  const isKept = deviceStorage.setItem("probe", "");
  deviceStorage.removeItem("probe");
  return !isKept;
}

/** For caches and service workers, which are blocked together with storage. Returns undefined if `use` fails. */
export async function unlessBlocked<T>(use: () => Promise<T>): Promise<T | undefined> {
  try {
    return await use();
  } catch {
    return undefined;
  }
}
