package com.rechain.dao.notification.mail.meeting;

import com.rechain.dao.notification.facts.client.MeetingBallotsApi.NamedBallot;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The data that a batch of mails about one meeting shows.
 *
 * @param timeZone the zone of the space, or else that of the first officer who has one
 * @param calendar the meeting as an iCalendar object; null if these mails have none
 * @param results by proposal; empty but for the closing mail, like the next two
 * @param ballots by the member in whose name they were cast
 * @param holders the proxy holders whom the ballots name, and the other sides of proxies
 * @param wordings by item; empty unless these mails have the agenda
 */
public record MeetingFacts(
        Meeting meeting,
        @Nullable String space,
        @Nullable String timeZone,
        @Nullable String calendar,
        Map<UUID, ResultResponse> results,
        Map<UUID, List<NamedBallot>> ballots,
        Map<UUID, Contact> holders,
        Map<UUID, ItemWording> wordings) {}
