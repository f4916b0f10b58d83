import { useRecentSpaceOverview } from "../../../api/space-overview";
import { formatZone, localZone } from "../../../i18n/dates";
import type { LiveMeeting } from "../core/use-meeting";

/** The space's time zone. `hint` is its name for a time field, or false if the device is in the same zone. */
export function useSpaceZone({ meeting }: LiveMeeting): { zone: string; hint: string | false } {
  const zone = useRecentSpaceOverview(meeting.spaceId).data?.settings.settings.voting?.timeZone ?? localZone();
  return { zone, hint: zone !== localZone() && formatZone(zone) };
}
