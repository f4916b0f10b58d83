// A meeting with its live state (the floor). `useMeeting` reloads the meeting when the floor reports a change.
import { useEffect, useRef, useState } from "preact/hooks";
import { account, linkAccess } from "../../../api/account/session";
import { watchFloor } from "../../../api/live-floor";
import { useGet } from "../../../api/queries";
import { useRecentSpaceOverview } from "../../../api/space-overview";
import type { Schemas } from "../../../api/types";
import { usePolling } from "../../../components/loading/use-polling";
import type { WeightScale } from "../../../i18n/weights";
import type { Loaded } from "../../../loaded";
import { canManage, type Role } from "../../../rules/roles";
import { syncClock } from "./clock";
import { lacksTexts } from "./subject/subjects";
import type { Floor, Meeting } from "./types";

export interface LiveMeeting {
  meeting: Meeting;
  etag: string;
  /** The live state: current item, attendance and votes. Null for a draft. */
  floor: Floor | null;
  isConnected: boolean;
  /** Null for users with only a voting link. */
  space: Schemas["Space"] | null;
  scale: WeightScale;
  offices: ReturnType<typeof officesOf>;
  reload(): void;
  /** `apply` and `applyFloor` show the response to a write before the event stream delivers it. */
  apply(meeting: Meeting): void;
  applyFloor(floor: Floor): void;
}

/**
 * With "texts", the meeting is reloaded only when texts change, so opening a vote causes no requests from members'
 * phones. Key the calling component by the user.
 */
export function useMeeting(id: string, follows: "texts" | "all"): Loaded<LiveMeeting> {
  const [version, setVersion] = useState<number>();
  const [applied, apply] = useState<Meeting | null>(null);
  const loaded = useGet("/api/v1/meetings/{id}", { path: { id }, query: { version } });
  const meeting = useNewest(applied, loaded.data);
  const hasFloor = meeting !== null && meeting.state !== "DRAFT";
  const { floor, problem, applyFloor, reconnect } = useFloor(id, hasFloor);
  const hasLink = linkAccess.value !== null;
  const overview = useRecentSpaceOverview(meeting && !hasLink ? meeting.spaceId : null);

  const isBehind = meeting && floor && floor.version > meeting.version;
  const versionToLoad = isBehind && (follows === "all" || lacksTexts(meeting, floor)) ? floor.version : null;
  useEffect(() => setVersion((old) => versionToLoad ?? old), [versionToLoad]);
  usePolling(loaded.reload, versionToLoad !== null && loaded.problem !== null);

  const reload = () => {
    loaded.reload();
    if (overview.problem) {
      overview.reload();
    }
    if (problem) {
      reconnect();
    }
  };
  // Once the page is shown, keep it: when a draft's notice is sent, the floor arrives a moment later.
  const isShown = useRef(false);
  isShown.current ||= meeting !== null && (floor !== null || !hasFloor) && (hasLink || overview.data !== null);
  if (meeting === null || !isShown.current) {
    return { data: null, problem: loaded.problem ?? overview.problem ?? problem, reload };
  }
  const data = {
    meeting,
    etag: `"${meeting.version}"`,
    floor,
    isConnected: problem === null,
    space: overview.data?.space ?? null,
    scale: { weightDecimals: meeting.weightDecimals, weightUnit: meeting.weightUnit },
    offices: officesOf(meeting, (!hasLink && account.value?.id) || "", overview.data?.membership?.role),
    reload,
    apply,
    applyFloor,
  };
  return { data, problem, reload };
}

function useNewest(...copies: (Meeting | null)[]): Meeting | null {
  const newest = useRef<Meeting | null>(null);
  for (const copy of copies) {
    if (copy && copy.version >= (newest.current?.version ?? 0)) {
      newest.current = copy;
    }
  }
  return newest.current;
}

function useFloor(id: string, isActive: boolean) {
  const [floor, setFloor] = useState<Floor | null>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  const [attempt, setAttempt] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt reconnects
  useEffect(() => {
    const controller = new AbortController();
    const onFloor = (next: Floor, isFirst: boolean) => {
      syncClock(next.serverTime, isFirst);
      setFloor((old) => (old && !isFirst && next.version < old.version ? old : next));
      setProblem(null);
    };
    if (isActive) {
      void watchFloor(id, { onFloor, onProblem: setProblem }, controller.signal);
    }
    return () => controller.abort();
  }, [id, isActive, attempt]);
  const applyFloor = (next: Floor) =>
    setFloor((old) => (old && Date.parse(old.serverTime) > Date.parse(next.serverTime) ? old : next));
  return { floor, problem, applyFloor, reconnect: () => setAttempt(attempt + 1) };
}

function officesOf({ officers }: Meeting, userId: string, role: Role | undefined) {
  const isChair = officers.chairId === userId;
  const isSecretary = officers.secretaryId === userId;
  const isTeller = officers.tellerIds.includes(userId);
  return { isChair, isSecretary, isTeller, isOfficer: isChair || isSecretary || isTeller, isAdmin: canManage(role) };
}
