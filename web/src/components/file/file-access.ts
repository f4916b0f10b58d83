// The context that gives pictures and file links their URLs, and says whether the user may remove files.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { Store, useStore } from "../../store";
import type { FileUrl } from "./file-key";

export interface FileAccess {
  /** Returns a file's signed URL, which is null while loading. Absent if files are public. */
  addressOf?: ((key: string) => Store<FileUrl | null>) | undefined;
  /** Removes a file for good. Only moderators have it. */
  remove?: ((key: string, reason: string) => Promise<unknown>) | undefined;
}

/** `SpaceFilesProvider` sets it. */
export const FileAccessContext = createContext<FileAccess>({});

const NO_SIGNED_URL = new Store<FileUrl | null>(null);

/** The URL of a file; null while its signed URL is loading. */
export function useFileUrl(key: string, folder: "images" | "files"): FileUrl | null {
  const { addressOf } = useContext(FileAccessContext);
  const signed = useStore(addressOf?.(key) ?? NO_SIGNED_URL);
  return addressOf ? signed : { path: `/${folder}/${key}`, query: "" };
}
