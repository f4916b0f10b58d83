import type { FileUrl } from "../components/file/file-key";
import { Store } from "../store";
import { signedUrls } from "./signed-urls";

/** The signed URL of a file. It is renewed as long as a component shows it. */
export function signedUrlOf(key: string): Store<FileUrl | null> {
  const old = signedUrls.get(key);
  if (old !== undefined) {
    return old;
  }
  const store = new Store<FileUrl | null>(null);
  signedUrls.set(key, store);
  // Loaded lazily, because most spaces are public.
  void import("./url-signing").then(({ requestSignedUrls }) => requestSignedUrls([key]));
  return store;
}
