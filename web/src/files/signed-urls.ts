// The cache of signed URLs for the files of private spaces.
import { account } from "../api/account/session";
import type { FileUrl } from "../components/file/file-key";
import type { Store } from "../store";

/** The server's limit for one request. */
export const MAX_KEYS = 200;

/** By file key. */
export const signedUrls = new Map<string, Store<FileUrl | null>>();
account.watch(() => signedUrls.clear());
