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
 * The data shown in a batch of mails about one meeting.
 *
 * @param timeZone the space's time zone; if it has none, the first one set by an officer
 * @param calendar the meeting as an iCalendar object; null if these mails have none
 * @param results by proposal; filled only for the results mail
 * @param ballots by the member in whose name they were cast; only for the results mail
 * @param proxyContacts the contacts of the proxy holders and proxy givers whom the mails name
 * @param wordings each agenda item's plain text; empty unless these mails have the agenda
 */
public record MeetingFacts(
        Meeting meeting,
        @Nullable String space,
        @Nullable String timeZone,
        @Nullable String calendar,
        Map<UUID, ResultResponse> results,
        Map<UUID, List<NamedBallot>> ballots,
        Map<UUID, Contact> proxyContacts,
        Map<UUID, AgendaItemPlainText> wordings) {}
