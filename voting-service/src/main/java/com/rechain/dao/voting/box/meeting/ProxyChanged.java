package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.tally.meeting.JournalLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The event meeting.proxy-changed.v1, which triggers mails to both parties of a proxy.
 *
 * @param holds true if {@code holderId} now represents {@code giverId}; false if that has ended
 */
public record ProxyChanged(
        UUID meetingId,
        UUID spaceId,
        UUID giverId,
        UUID holderId,
        boolean holds,
        boolean byOfficer,
        Instant at) {
    public static final String TYPE = "meeting.proxy-changed.v1";

    /** The events for the entries that {@code after} adds. Backdated entries cause none. */
    public static List<ProxyChanged> between(
            Meeting meeting, CheckInDeskState before, CheckInDeskState after) {
        if (meeting.isRehearsal() || meeting.state() != MeetingState.NOTICED) {
            return List.of();
        }
        Map<UUID, JournalLine> lastLines = new LinkedHashMap<>();
        after.entries().subList(before.size(), after.size()).stream()
                .filter(entry -> !entry.isPending() && entry.line().heldAt() == null)
                .forEach(entry -> lastLines.put(entry.memberId(), entry.line()));
        List<ProxyChanged> events = new ArrayList<>();
        lastLines.forEach((giver, line) -> {
            UUID oldHolder = before.proxyHolders().get(giver);
            UUID newHolder = after.proxyHolders().get(giver);
            if (oldHolder != null && !Objects.equals(oldHolder, newHolder)) {
                events.add(of(meeting, line, oldHolder, false));
            }
            if (newHolder != null && !Objects.equals(oldHolder, newHolder)) {
                events.add(of(meeting, line, newHolder, true));
            }
        });
        return events;
    }

    private static ProxyChanged of(Meeting meeting, JournalLine line, UUID holder, boolean holds) {
        return new ProxyChanged(
                meeting.id(),
                meeting.spaceId(),
                line.memberId(),
                holder,
                holds,
                !line.by().equals(line.memberId()),
                line.at());
    }
}
