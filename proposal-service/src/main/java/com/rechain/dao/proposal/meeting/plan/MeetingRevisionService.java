package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin.CopyKind;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Corrects a meeting's notice (its invitation and agenda) after sending, and copies meetings. */
@ApplicationScoped
public class MeetingRevisionService {

    private final MeetingDraftService plans;
    private final MeetingLifecycle meetings;
    private final PlanningClient users;
    private final Clock clock;

    MeetingRevisionService(
            MeetingDraftService plans,
            MeetingLifecycle meetings,
            PlanningClient users,
            Clock clock) {
        this.plans = plans;
        this.meetings = meetings;
        this.users = users;
        this.clock = clock;
    }

    /** Applies a correction, unless the meeting has changed since {@code seen} was read. */
    Meeting correct(Meeting seen, CorrectionRequest correction, IfMatch expected, Participant by) {
        by.requireChairOrAdmin(seen);
        MeetingRequest request = MeetingRefusals.required("meeting", correction.meeting());
        String given = correction.reason();
        String reason = given == null || given.isBlank() ? null : MeetingRefusals.reason(given);
        Meeting checked =
                plans.check(
                        seen.spaceId(),
                        request,
                        request.officers() == null
                                ? seen.officers()
                                : request.officers().officers(by.id()),
                        () -> new WeightScale(seen.weightDecimals(), seen.weightUnit()));
        Meeting wanted = completed(checked, request, seen, users.facts(seen.spaceId(), by.id()));
        return meetings.change(
                seen.id(),
                change -> {
                    change.requireVersion(expected);
                    change.requireVersion(new IfMatch(MeetingRouteSteps.etag(seen)));
                    new NoticeCorrector(change, by).apply(wanted, reason);
                });
    }

    /** Gives the items the ids that the request names, and complete rules. */
    private Meeting completed(
            Meeting checked, MeetingRequest request, Meeting seen, PublishingFacts space) {
        List<MeetingItem> items = new ArrayList<>();
        Set<UUID> usedIds = new HashSet<>();
        for (MeetingItem item : checked.items()) {
            UUID id =
                    Objects.requireNonNull(
                                    Objects.requireNonNull(request.items()).get(items.size()))
                            .id();
            if (id != null && (seen.item(id).isEmpty() || !usedIds.add(id))) {
                throw MeetingRefusals.invalid(
                        "items[%d].id".formatted(items.size()),
                        "agenda",
                        "It must name an item of the meeting, and only once.");
            }
            MeetingRules voting = item.voting();
            items.add(
                    new MeetingItem(
                            id == null ? item.id() : id,
                            item.text(),
                            null,
                            voting == null
                                    ? null
                                    : new MeetingRules(
                                            voting.system(),
                                            RuleCompletion.withoutMeetingRules(
                                                    voting.rules(), seen.details().quorum()),
                                            null),
                            true,
                            "",
                            List.of(),
                            List.of(),
                            item.number(),
                            item.excluded(),
                            List.of()));
        }
        MeetingDetails details = checked.details();
        if (request.startsAt() == null) {
            details = details.during(seen.details().startsAt(), details.endsAt());
        }
        if (request.quorum() == null) {
            details = details.withQuorum(seen.details().quorum());
        }
        WeightScale scale = new WeightScale(seen.weightDecimals(), seen.weightUnit());
        MeetingChange draft = new MeetingChange(checked, clock.instant());
        draft.plan(details, checked.officers(), items, scale);
        draft.plan(
                details,
                checked.officers(),
                new RuleCompletion(draft.meeting(), space, true).forCorrection(),
                scale);
        return draft.meeting();
    }

    /** The draft of a copy. It stores nothing. */
    Meeting copy(Meeting source, CopyRequest request, Participant by) {
        if (request.kind() == CopyKind.REHEARSAL) {
            by.requireLeaderOrAdmin(source);
        } else {
            by.requireAdmin();
        }
        return new MeetingCopier(source, clock.instant().truncatedTo(ChronoUnit.MICROS))
                .draft(request);
    }

    /** Stores a copy. A rehearsal begins at once. */
    @Transactional
    Meeting store(Meeting copy, PublishingFacts space, Participant by) {
        meetings.create(copy);
        return copy.isRehearsal() ? plans.notice(copy.id(), new IfMatch(null), space, by) : copy;
    }

    /** Checks that the space can hold a meeting, and for a rehearsal also the officers. */
    PublishingFacts prepare(Meeting copy, Participant by) {
        return copy.isRehearsal()
                ? plans.prepareNotice(copy, by)
                : users.facts(copy.spaceId(), by.id());
    }
}
