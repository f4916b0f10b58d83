// The API requests that an auditor's link authorizes.

import { loadAllPages } from "../../../api/all-pages";
import { api } from "../../../api/client";
import type { Schemas } from "../../../api/types";
import type { NamesById } from "../../../audit/register/people-file";

/** A valid auditor's link: its secret and its scope. */
export type Audit = Schemas["Audit"] & { auditorLink: string };

/** A vote or a meeting that has an archive. */
export interface AuditSubject {
  id: string;
  isMeeting: boolean;
}

export function downloadArchive({ auditorLink }: Audit, { id, isMeeting }: AuditSubject): Promise<File> {
  return isMeeting
    ? api.file("/api/v1/auditor-link/meetings/{id}/archive", { path: { id }, auditorLink })
    : api.file("/api/v1/proposals/{id}/ballots/export/archive", { path: { id }, auditorLink });
}

export async function loadVoterNames({ auditorLink }: Audit, id: string): Promise<NamesById> {
  const names = await loadAllPages((cursor) =>
    api.get("/api/v1/auditor-link/votes/{id}/names", { path: { id }, query: { cursor }, auditorLink }),
  );
  return new Map(names.map((one) => [one.id, one]));
}
