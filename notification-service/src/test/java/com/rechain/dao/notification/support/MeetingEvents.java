package com.rechain.dao.notification.support;

import static com.rechain.dao.notification.support.EventSender.PROPOSALS;
import static com.rechain.dao.notification.support.EventSender.USERS;
import static com.rechain.dao.notification.support.Events.inHours;
import static com.rechain.dao.notification.support.Events.now;

import com.rechain.dao.test.fake.FakeMeeting;
import java.util.UUID;

/** Sends the events of meetings and their votes. */
public final class MeetingEvents {
    private final EventSender sender;
    private final ProposalEvents proposals;

    MeetingEvents(EventSender sender, ProposalEvents proposals) {
        this.sender = sender;
        this.proposals = proposals;
    }

    public void ofMeeting(String type, FakeMeeting meeting) {
        sender.send(PROPOSALS, type, meeting.id(), meeting.event());
    }

    public void stepOfMeeting(String step, FakeMeeting meeting) {
        sender.send(
                PROPOSALS,
                "meeting.changed.v1",
                meeting.id(),
                "{\"step\":\"" + step + "\"," + meeting.event().substring(1));
    }

    public void proxyEntered(UUID meetingId, UUID spaceId, UUID giverId, UUID holderId) {
        sender.send(
                PROPOSALS,
                "meeting.proxy-announced.v1",
                meetingId,
"""
{"meetingId":"%s","spaceId":"%s","giverId":"%s","holderId":"%s","holds":true,"byOfficer":true,"at":"%s"}\
"""
                        .formatted(meetingId, spaceId, giverId, holderId, now()));
    }

    public void meetingLinkUsed(UUID meetingId, UUID spaceId, UUID userId, boolean byLetter) {
        sender.send(
                USERS,
                "meeting.link-used.v1",
                userId,
"""
{"meetingId":"%s","spaceId":"%s","userId":"%s","byLetter":%b,"usedAt":"%s"}\
"""
                        .formatted(meetingId, spaceId, userId, byLetter, now()));
    }

    /** A vote of a meeting in a hall was opened. */
    public void publishedInMeeting(UUID id, UUID spaceId, UUID chairId) {
        proposals.published(
                id,
                spaceId,
                chairId,
                "An item",
                inHours(2),
                "",
"""
,"meeting":{"meetingId":"%1$s","itemId":"%1$s","amendmentId":null,"kind":"FIRST","form":"HALL","inNotice":true,"heldAt":null,"excluded":[]}\
"""
                        .formatted(UUID.randomUUID()));
    }

    /** The two events that a vote of a rehearsal has. */
    public void rehearsed(UUID id, UUID spaceId, UUID chairId) {
        proposals.published(
                id,
                spaceId,
                chairId,
                "An item",
                inHours(2),
                "",
"""
,"meeting":{"meetingId":"%1$s","itemId":"%1$s","amendmentId":null,"kind":"FIRST","form":"HALL","inNotice":true,"heldAt":null,"excluded":[],"rehearsal":true}\
"""
                        .formatted(UUID.randomUUID()));
        sender.send(
                PROPOSALS,
                "proposal.canceled.v1",
                id,
"""
{"proposalId":"%s","spaceId":"%s","canceledBy":"%s","reason":"Over.","canceledAt":"%s","rehearsal":true}\
"""
                        .formatted(id, spaceId, chairId, now()));
    }
}
