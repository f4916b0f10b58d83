// Provides the space to the pictures and attachments below it, and signs their URLs if the space is private.
import { type ComponentChildren, createContext } from "preact";
import { useMemo } from "preact/hooks";
import { account, linkAccess } from "../api/account/session";
import { api } from "../api/client";
import type { Schemas } from "../api/types";
import { FileAccessContext } from "../components/file/file-access";
import type { FileUrl } from "../components/file/file-key";
import { Store, useStore } from "../store";
import { signedUrlOf } from "./signed-url-of";

interface Props {
  /** The space that the texts belong to; null until it is known. */
  space: Pick<Schemas["Space"], "id" | "visibility"> | null;
  canModerate?: boolean;
  children: ComponentChildren;
}

/** The space that uploads belong to. */
export const SpaceIdContext = createContext<string | null>(null);

const UNKNOWN = new Store<FileUrl | null>(null);

export function SpaceFilesProvider({ space, canModerate = false, children }: Props) {
  // Guests only see public spaces, so their pictures need not wait for the space.
  const isGuest = useStore(account) === null;
  // A user with an e-mailed link may be unable to read the space, but can still get signed file URLs.
  const hasLink = useStore(linkAccess) !== null;
  const visibility = hasLink ? (space?.visibility ?? "PRIVATE") : isGuest ? "PUBLIC" : space?.visibility;
  const access = useMemo(
    () => ({
      addressOf: visibility === undefined ? () => UNKNOWN : visibility === "PRIVATE" ? signedUrlOf : undefined,
      remove: canModerate ? remove : undefined,
    }),
    [visibility, canModerate],
  );
  return (
    <SpaceIdContext.Provider value={space?.id ?? null}>
      <FileAccessContext.Provider value={access}>{children}</FileAccessContext.Provider>
    </SpaceIdContext.Provider>
  );
}

function remove(key: string, reason: string): Promise<unknown> {
  return api.delete("/api/v1/uploads/{id}", { path: { id: key }, query: { reason } });
}
