package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.tally.meeting.JournalLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Computes the entries that a meeting's attendance journal gets when the meeting is announced (its
 * notice) or postponed. Has no side effects.
 */
public final class NoticeJournalEntries {
    private NoticeJournalEntries() {}

    /** The last of these steps that has moved the start. */
    public static Optional<MeetingStep> lastPostponement(List<MeetingStep> steps) {
        return steps.reversed().stream()
                .filter(step -> {
                    MeetingCorrection correction = step.correction();
                    return correction != null
                            && correction.parts().contains(MeetingCorrection.CorrectedPart.START);
                })
                .findFirst();
    }

    /**
     * The initial entries of a copied meeting: the proxies in force in the original that are still
     * valid. If the proxy limit is lower now, a holder keeps the earliest ones.
     *
     * @param members the givers and holders who are still in the register, by id
     */
    public static List<JournalEntry> carriedOver(
            Meeting copy, CheckInDeskState origin, Map<UUID, ElectorateApi.RegisterEntry> members) {
        MeetingStep notice = copy.step(MeetingStep.StepKind.NOTICE).orElseThrow();
        // The votes of a postal meeting can begin a moment before its notice.
        Instant at = Collections.min(List.of(notice.at(), copy.details().startsAt()));
        MeetingOrigin from = Objects.requireNonNull(copy.origin());
        Integer limit = copy.details().proxyLimit();
        Map<UUID, Integer> proxiesPerHolder = new HashMap<>();
        List<JournalEntry> entries = new ArrayList<>();
        for (JournalEntry proxy : origin.proxies()) {
            ElectorateApi.RegisterEntry giver = members.get(proxy.memberId());
            boolean isValid =
                    !proxy.isPending()
                            && giver != null
                            && !giver.weight().equals("0")
                            && members.containsKey(proxy.holderId())
                            && !origin.proxyHolders().containsKey(proxy.holderId());
            if (isValid
                    && (limit == null
                            || proxiesPerHolder.merge(proxy.holderId(), 1, Integer::sum)
                                    <= limit)) {
                JournalLine line =
                        new JournalLine(
                                JournalLine.Kind.PROXY,
                                proxy.memberId(),
                                proxy.holderId(),
                                at,
                                null,
                                Objects.requireNonNull(notice.by()),
                                null);
                entries.add(
                        new JournalEntry(
                                entries.size() + 1,
                                false,
                                line,
                                null,
                                null,
                                false,
                                from.meetingId()));
            }
        }
        return entries;
    }

    /**
     * The entries that undo all arrivals and departures after a postponement, including pending
     * ones. Proxies that those arrivals had ended are undone too, so that they do not revive.
     */
    public static List<JournalEntry> postponed(CheckInDeskState desk, MeetingStep step) {
        Map<UUID, UUID> withoutArrivals =
                desk.file()
                        .journal(entry -> entry.line().kind() != JournalLine.Kind.IN)
                        .proxiesAt(Instant.MAX);
        Set<UUID> revived =
                withoutArrivals.keySet().stream()
                        .filter(giver -> !desk.proxyHolders().containsKey(giver))
                        .collect(Collectors.toSet());
        List<JournalEntry> entries = new ArrayList<>();
        for (JournalEntry entry : desk.entries()) {
            boolean isWaiting = entry.isCorrection() && desk.corrections().contains(entry);
            boolean isEffective = !entry.isPending() && desk.isStanding(entry);
            if ((entry.isAttendance() && (isEffective || isWaiting))
                    || (isEffective && revived.contains(entry.memberId()))) {
                entries.add(
                        new JournalEntry(
                                desk.size() + entries.size() + 1,
                                entry.isPending(),
                                entry.undoLine(step.at(), Objects.requireNonNull(step.by()), null),
                                entry.correction(),
                                entry.number(),
                                true,
                                null));
            }
        }
        return entries;
    }
}
