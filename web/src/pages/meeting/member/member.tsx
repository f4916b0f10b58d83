import { useEffect } from "preact/hooks";
import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { navigate, type PageProps } from "../../../shell/router";
import { MeetingLinkGate } from "../../mail-links/meeting-link-gate";
import { MeetingFrame } from "../core/meeting-frame";

const MemberView = lazy(() => import("./member-view"), [], <Skeleton rows={3} lines={3} />, "at-once");

/** A meeting as members see it, signed in or by the link of a mail or letter. */
export default function MemberPage({ params: { id = "" } }: PageProps) {
  return (
    <MeetingLinkGate meetingId={id}>
      {(link) => (
        <MeetingFrame id={id} page="member" spaceName={link?.space.name} narrow>
          {(live) =>
            live.floor ? <MemberView live={live} floor={live.floor} link={link} /> : <RedirectToDraft id={id} />
          }
        </MeetingFrame>
      )}
    </MeetingLinkGate>
  );
}

function RedirectToDraft({ id }: { id: string }) {
  useEffect(() => void navigate(`/m/${id}/edit`, { replace: true }), [id]);
  return null;
}
