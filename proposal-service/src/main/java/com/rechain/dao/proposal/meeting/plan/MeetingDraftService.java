package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.vote.MeetingVoteService;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.proposal.content.VotingWindow;
import com.rechain.dao.proposal.proposal.lifecycle.publishing.PublishChecks;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Checks and stores drafts of meetings, and sends their notice (the formal invitation). */
@ApplicationScoped
public class MeetingDraftService {

    private final MeetingLifecycle meetings;
    private final PlanningClient users;
    private final PublishChecks limits;
    private final MeetingVoteService votes;
    private final ProposalConfig config;
    private final Clock clock;

    MeetingDraftService(
            MeetingLifecycle meetings,
            PlanningClient users,
            PublishChecks limits,
            MeetingVoteService votes,
            ProposalConfig config,
            Clock clock) {
        this.meetings = meetings;
        this.users = users;
        this.limits = limits;
        this.votes = votes;
        this.config = config;
        this.clock = clock;
    }

    /** Validates an admin's request and builds the draft. Calls user-service; stores nothing. */
    Meeting check(UUID spaceId, MeetingRequest request, Participant by) {
        by.requireAdmin();
        MeetingOfficers officers =
                Objects.requireNonNullElse(request.officers(), MeetingOfficersRequest.NONE)
                        .officers(by.id());
        return check(spaceId, request, officers, () -> users.facts(spaceId, by.id()).scale());
    }

    /** Builds the draft without a role check. Fetches the weight scale only for a valid request. */
    Meeting check(
            UUID spaceId,
            MeetingRequest request,
            MeetingOfficers officers,
            Supplier<WeightScale> weightScale) {
        MeetingDraftCheck check = new MeetingDraftCheck(request, clock.instant());
        MeetingDetails details = check.details();
        List<MeetingItem> items = check.items();
        MeetingRefusals.requireValid(
                Stream.concat(
                                check.errors().stream(),
                                officerErrors(spaceId, officers, details).stream())
                        .toList());
        MeetingLimits.AgendaSizeLimit.NOTICE.require(items);
        MeetingRefusals.requireValid(
                users.exclusionErrors(
                        spaceId,
                        Objects.requireNonNull(request.items()),
                        i -> "items[" + i + "]."));
        WeightScale scale = weightScale.get();
        return new Meeting(
                Ids.next(),
                spaceId,
                MeetingState.DRAFT,
                details,
                officers,
                items,
                List.of(),
                "",
                null,
                null,
                scale.decimals(),
                scale.unit(),
                1,
                1,
                null);
    }

    Meeting replace(UUID id, Meeting checked, IfMatch expected) {
        return meetings.change(
                id,
                change -> {
                    requireDraft(change, expected);
                    change.plan(
                            checked.details(),
                            checked.officers(),
                            checked.items(),
                            new WeightScale(checked.weightDecimals(), checked.weightUnit()));
                });
    }

    /** Checks that the officers are still members, and fetches the space's rules and limits. */
    PublishingFacts prepareNotice(Meeting draft, Participant by) {
        MeetingRefusals.requireValid(
                officerErrors(draft.spaceId(), draft.officers(), draft.details()));
        return users.facts(draft.spaceId(), by.id());
    }

    /** Locks the agenda with complete rules. A postal meeting also publishes all its votes. */
    Meeting notice(UUID id, IfMatch expected, PublishingFacts space, Participant by) {
        return meetings.change(
                id,
                change -> {
                    requireDraft(change, expected);
                    Meeting draft = change.meeting();
                    int motions =
                            (int)
                                    draft.items().stream()
                                            .filter(item -> item.voting() != null)
                                            .count();
                    limits.checkSpace(draft.spaceId(), space.mostOpenProposals(), motions)
                            .ifPresent(MeetingRefusals::refuse);
                    RuleCompletion rules = new RuleCompletion(draft, space);
                    change.plan(
                            scheduled(draft.details(), change.now()).withQuorum(rules.quorum()),
                            draft.officers(),
                            rules.forNotice(),
                            space.scale());
                    change.markNoticeSent(by.id());
                    if (change.isPostal()) {
                        votes.openAll(change, by.id());
                    }
                });
    }

    private MeetingDetails scheduled(MeetingDetails details, Instant now) {
        Instant start = details.startsAt().isBefore(now) ? now : details.startsAt();
        boolean isPostal = details.form() == MeetingForm.POSTAL;
        List<FieldError> errors = new VotingWindow(start, details.endsAt()).errors(now, config);
        if (isPostal ? !errors.isEmpty() : !details.endsAt().isAfter(now)) {
            MeetingRefusals.refuse(
                    ProposalProblem.SCHEDULE_PASSED
                            .with(
                                    "The times of the meeting are no longer possible. Edit them, then send the notice.")
                            .because(errors));
        }
        return isPostal ? details.during(start, details.endsAt()) : details;
    }

    private List<FieldError> officerErrors(
            UUID spaceId, MeetingOfficers officers, MeetingDetails details) {
        return MeetingRefusals.within(
                "officers.", users.officerErrors(spaceId, officers, details.paper()));
    }

    private static void requireDraft(MeetingChange change, IfMatch expected) {
        change.requireState(MeetingState.DRAFT);
        change.requireVersion(expected);
    }
}
