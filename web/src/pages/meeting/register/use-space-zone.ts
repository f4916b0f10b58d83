import { useRecentSpaceOverview } from "../../../api/space-overview";
import { formatZone, localZone } from "../../../i18n/dates";
import type { LiveMeeting } from "../core/use-meeting";

/** The time zone of the printed list and the minutes, and its name as a field's hint if the device has another. */
export function useSpaceZone({ meeting }: LiveMeeting): { zone: string; hint: string | false } {
  const zone = useRecentSpaceOverview(meeting.spaceId).data?.settings.settings.voting?.timeZone ?? localZone();
  return { zone, hint: zone !== localZone() && formatZone(zone) };
}
