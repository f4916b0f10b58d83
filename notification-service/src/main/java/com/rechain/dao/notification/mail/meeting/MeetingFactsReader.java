package com.rechain.dao.notification.mail.meeting;

import com.rechain.dao.notification.facts.client.MeetingBallotsApi;
import com.rechain.dao.notification.facts.client.MeetingBallotsApi.NamedBallot;
import com.rechain.dao.notification.facts.client.VoteResults;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.copy.SpaceTimeZones;
import com.rechain.dao.notification.facts.copy.Spaces;
import com.rechain.dao.notification.facts.recipient.Contacts;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.Contact;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Loads the data that meeting mails show. Throws if a service is down; mails are retried. */
@ApplicationScoped
public class MeetingFactsReader {
    private final MeetingsApi meetings;
    private final MeetingBallotsApi ballots;
    private final VoteResults results;
    private final Contacts contacts;
    private final Spaces spaces;
    private final SpaceTimeZones timeZones;

    MeetingFactsReader(
            @RestClient MeetingsApi meetings,
            @RestClient MeetingBallotsApi ballots,
            VoteResults results,
            Contacts contacts,
            Spaces spaces,
            SpaceTimeZones timeZones) {
        this.meetings = meetings;
        this.ballots = ballots;
        this.results = results;
        this.contacts = contacts;
        this.spaces = spaces;
        this.timeZones = timeZones;
    }

    public Meeting meeting(UUID id) {
        return meetings.meeting(id);
    }

    public MeetingFacts read(
            Meeting meeting, MeetingMailKind kind, List<UUID> memberIds, List<UUID> otherIds) {
        UUID spaceId = meeting.spaceId();
        SpaceName space = spaces.names(List.of(spaceId)).get(spaceId);
        boolean isResultsMail = kind == MeetingMailKind.RESULTS;
        List<NamedBallot> cast =
                isResultsMail
                        ? BulkCalls.of(
                                memberIds,
                                some -> ballots.ballots(meeting.id(), new IdsRequest(some)))
                        : List.of();
        return new MeetingFacts(
                meeting,
                space == null ? null : space.name(),
                timeZone(meeting),
                kind.hasCalendar() ? meetings.calendar(meeting.id()) : null,
                isResultsMail ? results(meeting) : Map.of(),
                cast.stream().collect(Collectors.groupingBy(NamedBallot::voterId)),
                contacts.findByAccount(
                        Stream.concat(
                                        otherIds.stream(),
                                        cast.stream()
                                                .flatMap(one -> Stream.ofNullable(one.holderId())))
                                .toList()),
                kind.hasAgenda() ? AgendaItemPlainText.ofAll(meeting.items()) : Map.of());
    }

    private @Nullable String timeZone(Meeting meeting) {
        String ofSpace = timeZones.timeZones(List.of(meeting.spaceId())).get(meeting.spaceId());
        if (ofSpace != null) {
            return ofSpace;
        }
        List<UUID> officers = meeting.officers().all();
        Map<UUID, Contact> people = contacts.findByAccount(officers);
        return officers.stream()
                .flatMap(id -> Optional.ofNullable(people.get(id)).map(Contact::timeZone).stream())
                .findFirst()
                .orElse(null);
    }

    private Map<UUID, ResultResponse> results(Meeting meeting) {
        Map<UUID, ResultResponse> found = new HashMap<>();
        for (MeetingVote vote : meeting.votes()) {
            if (!MeetingVote.CANCELED.equals(vote.outcome())) {
                results.find(vote.proposalId()).ifPresent(one -> found.put(vote.proposalId(), one));
            }
        }
        return found;
    }
}
