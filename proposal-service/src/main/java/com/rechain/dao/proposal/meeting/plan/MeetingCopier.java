package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin.CopyKind;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.proposal.content.FollowUpContent;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Builds a draft from another meeting: a plain copy, a second meeting for the items that stayed
 * undecided, or a rehearsal (a practice meeting).
 */
record MeetingCopier(Meeting source, Instant now) {

    /** A copy keeps the weekday and time, and starts at least this long from now. */
    private static final Duration NOTICE_PERIOD = Duration.ofDays(22);

    private static final Duration REHEARSAL_DURATION = Duration.ofHours(3);

    Meeting draft(CopyRequest request) {
        CopyKind kind = Objects.requireNonNullElse(request.kind(), CopyKind.COPY);
        boolean isSecond = kind == CopyKind.SECOND_MEETING;
        boolean carriesProxies =
                kind != CopyKind.REHEARSAL
                        && Objects.requireNonNullElse(
                                request.proxies(),
                                isSecond || source.state() == MeetingState.CANCELED);
        List<MeetingItem> items = isSecond ? leftUndecided() : source.items();
        return new Meeting(
                Ids.next(),
                source.spaceId(),
                MeetingState.DRAFT,
                kind == CopyKind.REHEARSAL
                        ? source.details().during(now, now.plus(REHEARSAL_DURATION))
                        : rescheduled(source.details(), now),
                source.officers(),
                items.stream().map(this::copy).toList(),
                List.of(),
                "",
                null,
                null,
                source.weightDecimals(),
                source.weightUnit(),
                1,
                1,
                new MeetingOrigin(source.id(), kind, carriesProxies && !source.isRehearsal()));
    }

    private List<MeetingItem> leftUndecided() {
        if (source.state() == MeetingState.DRAFT || source.isRehearsal()) {
            throw MeetingRefusals.invalid(
                    "kind",
                    "first-meeting",
                    "A draft or a rehearsal has no second meeting. Send COPY.");
        }
        MeetingRefusals.require(
                source.votes().stream().allMatch(vote -> vote.outcome() != null),
                ProposalProblem.VOTE_UNDECIDED,
                "A vote has no result yet. The second meeting takes the items that stay undecided.");
        List<MeetingItem> left = source.items().stream().filter(item -> !isDecided(item)).toList();
        MeetingRefusals.require(
                left.stream().anyMatch(item -> item.voting() != null),
                ProposalProblem.ITEM_VOTED,
                "All items are decided, so nothing is left for a second meeting. Send COPY.");
        return left;
    }

    private static boolean isDecided(MeetingItem item) {
        return item.votes().reversed().stream()
                .filter(vote -> !vote.countsForNothing())
                .findFirst()
                .filter(vote -> !ProposalOutcome.NO_QUORUM.name().equals(vote.outcome()))
                .isPresent();
    }

    /**
     * Moves a meeting ahead by whole weeks. A postal vote starts now unless its start is still
     * ahead; it keeps its end if that is ahead, and otherwise its duration.
     */
    static MeetingDetails rescheduled(MeetingDetails details, Instant now) {
        if (details.form() == MeetingForm.POSTAL) {
            Instant start = details.startsAt();
            Instant end = details.endsAt();
            return details.during(
                    start.isAfter(now) ? start : now,
                    end.isAfter(now) ? end : now.plus(Duration.between(start, end)));
        }
        long days = Duration.between(details.startsAt(), now.plus(NOTICE_PERIOD)).toDays();
        Duration shift = Duration.ofDays(days < 0 ? 0 : 7 * (days / 7 + 1));
        return details.during(details.startsAt().plus(shift), details.endsAt().plus(shift));
    }

    /** Copies an item with its adopted amendments, and without withdrawn candidates. */
    private MeetingItem copy(MeetingItem item) {
        MeetingText text = item.text();
        MeetingRules voting = item.voting();
        if (voting != null) {
            List<String> remainingCandidates =
                    text.choices().stream()
                            .filter(name -> !item.withdrawn().contains(name))
                            .toList();
            voting =
                    new MeetingRules(
                            voting.system(),
                            RuleCompletion.withoutMeetingRules(
                                    voting.rules(), source.details().quorum()),
                            null);
            MeetingText withoutWithdrawn =
                    Motions.text(
                            FollowUpContent.withChoices(
                                    remainingCandidates, Motions.wording(text, voting), true));
            // If too few candidates would remain, keep the withdrawn ones, marked as withdrawn.
            if (Motions.check(
                            withoutWithdrawn.title(),
                            withoutWithdrawn.body(),
                            new ArrayList<>(remainingCandidates),
                            voting)
                    instanceof ContentCheck.Verdict.Valid) {
                text = withoutWithdrawn;
            }
        }
        List<String> withdrawn =
                item.withdrawn().stream().filter(text.choices()::contains).toList();
        return new MeetingItem(
                Ids.next(),
                text,
                null,
                voting,
                true,
                "",
                List.of(),
                List.of(),
                item.number(),
                item.nextExcluded(),
                withdrawn);
    }
}
