package com.rechain.dao.notification.routing.meeting;

import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView;
import com.rechain.dao.notification.mail.meeting.NoticeDeliveryView.Unreached;
import com.rechain.dao.notification.mail.meeting.NoticeRows;
import com.rechain.dao.notification.mail.meeting.NoticeState;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Acceptance;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterEntry;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterPage;
import com.rechain.dao.platform.storage.sql.Primary;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Finds the members and invitees who were added after a meeting's invitation (its notice) was
 * mailed, and so need a letter.
 */
@ApplicationScoped
class MembersAddedAfterNotice {
    private final ElectorateApi users;
    private final Primary primary;
    private final Clock clock;

    MembersAddedAfterNotice(@RestClient ElectorateApi users, Primary primary, Clock clock) {
        this.users = users;
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Adds members who joined after the notice to the list of people not notified. The register is
     * read only until that list is full.
     */
    NoticeDeliveryView addTo(NoticeDeliveryView delivery, Meeting meeting) {
        int remaining = NoticeDeliveryView.MAX_UNREACHED - delivery.unreached().size();
        if (!delivery.complete() || remaining == 0 || !letsNewcomersVote(meeting)) {
            return delivery;
        }
        Set<UUID> invited = noticedAsInvitees(meeting);
        Stream<Unreached> added =
                registerPages(meeting.spaceId())
                        .flatMap(page -> withoutNotice(meeting, page.items()))
                        .filter(person -> !invited.contains(person.id()))
                        .map(person -> new Unreached(person.id(), NoticeState.ADDED_LATER))
                        .limit(remaining);
        return delivery.withUnreached(Stream.concat(delivery.unreached().stream(), added).toList());
    }

    /** People added after the start of a postal meeting cannot vote in it. */
    private boolean letsNewcomersVote(Meeting meeting) {
        return meeting.state() == MeetingState.NOTICED
                && (meeting.details().form() != MeetingForm.POSTAL
                        || clock.instant().isBefore(meeting.details().startsAt()));
    }

    /** Members who got the notice as invitees. It is stored under the id of their invitation. */
    private Set<UUID> noticedAsInvitees(Meeting meeting) {
        List<Acceptance> accepted =
                users.acceptances(meeting.spaceId(), meeting.steps().getFirst().at().toString());
        Set<UUID> noticed =
                idsWithNotice(meeting, accepted.stream().map(Acceptance::invitationId).toList());
        return accepted.stream()
                .filter(one -> noticed.contains(one.invitationId()))
                .map(Acceptance::userId)
                .collect(Collectors.toSet());
    }

    @SuppressWarnings("NullAway") // Null ends the iteration.
    private Stream<RegisterPage> registerPages(UUID spaceId) {
        return Stream.iterate(
                users.register(spaceId, null),
                Objects::nonNull,
                page -> page.next() == null ? null : users.register(spaceId, page.next()));
    }

    private Stream<RegisterEntry> withoutNotice(Meeting meeting, List<RegisterEntry> people) {
        Set<UUID> noticed = idsWithNotice(meeting, people.stream().map(RegisterEntry::id).toList());
        return people.stream().filter(person -> !noticed.contains(person.id()));
    }

    private Set<UUID> idsWithNotice(Meeting meeting, List<UUID> ids) {
        return Set.copyOf(
                BulkCalls.of(
                        ids,
                        some ->
                                primary.call(connection ->
                                        NoticeRows.filterNoticed(connection, meeting.id(), some))));
    }
}
