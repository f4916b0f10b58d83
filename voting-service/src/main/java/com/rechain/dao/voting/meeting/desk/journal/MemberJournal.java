package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.meeting.JournalLine.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** One member's lines in a meeting's attendance log: one for each change of presence or proxy. */
record MemberJournal(UUID memberId, Journal journal) {

    static MemberJournal of(UUID memberId, Stream<JournalLine> all) {
        return new MemberJournal(
                memberId,
                new Journal(all.filter(line -> line.memberId().equals(memberId)).toList()));
    }

    /**
     * The lines that carry out a request, with its times and officers; empty if it changes nothing.
     */
    List<JournalLine> effectOf(JournalLine request) {
        boolean isIn = journal.inAt(request.effectiveAt()).contains(memberId);
        UUID holder = journal.proxiesAt(request.effectiveAt()).get(memberId);
        List<JournalLine> lines = new ArrayList<>();
        if (request.kind() != Kind.OUT && holder != null && !holder.equals(request.holderId())) {
            lines.add(withKind(request, Kind.PROXY_ENDED));
        }
        if (isIn && request.kind() == Kind.PROXY) {
            lines.add(withKind(request, Kind.OUT));
        }
        boolean isNew =
                switch (request.kind()) {
                    case IN -> !isIn;
                    case OUT -> isIn;
                    case PROXY -> true;
                    case PROXY_ENDED -> false;
                };
        if (isNew) {
            lines.add(request);
        }
        if (isNew && request.kind() == Kind.IN) {
            lines.addAll(with(lines).missingDepartures(request));
        }
        return lines;
    }

    MemberJournal after(JournalLine request) {
        return with(effectOf(request));
    }

    MemberJournal with(List<JournalLine> more) {
        return of(memberId, Stream.concat(journal.lines().stream(), more.stream()));
    }

    /**
     * The check-outs to add wherever the member is still checked in when one of their proxies
     * starts. Giving a proxy implies leaving, but a later entry can break that.
     *
     * @param cause the line from which the officers and the time of entry are copied
     */
    List<JournalLine> missingDepartures(JournalLine cause) {
        List<JournalLine> lines = new ArrayList<>();
        for (ProxyPeriod proxy : proxies()) {
            if (with(lines).journal.inAt(proxy.from()).contains(memberId)) {
                lines.add(backdatedLine(cause, Kind.OUT, proxy.from()));
            }
        }
        return lines;
    }

    /** The periods of the member's proxies, in the order of time. None is empty. */
    List<ProxyPeriod> proxies() {
        List<JournalLine> changes =
                journal.lines().stream()
                        .filter(line -> line.kind() != Kind.OUT)
                        .sorted(Comparator.comparing(JournalLine::effectiveAt))
                        .toList();
        List<ProxyPeriod> periods = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            JournalLine line = changes.get(i);
            UUID holder = line.holderId();
            Instant until = i + 1 < changes.size() ? changes.get(i + 1).effectiveAt() : Instant.MAX;
            if (holder != null && line.effectiveAt().isBefore(until)) {
                periods.add(new ProxyPeriod(memberId, holder, line.effectiveAt(), until));
            }
        }
        return periods;
    }

    /** Whether {@code other} would change the attendance or proxies of any of these votes. */
    boolean differsIn(List<VotePeriod> votes, MemberJournal other) {
        Journal next = other.journal;
        return votes.stream()
                .anyMatch(vote ->
                        !journal.inDuring(vote.start(), vote.end())
                                        .equals(next.inDuring(vote.start(), vote.end()))
                                || !journal.proxiesAt(vote.start())
                                        .equals(next.proxiesAt(vote.start())));
    }

    /** A backdated line, with the officers and time of entry of {@code cause}. */
    JournalLine backdatedLine(JournalLine cause, Kind kind, Instant heldAt) {
        return new JournalLine(
                kind, memberId, null, cause.at(), heldAt, cause.by(), cause.confirmedBy());
    }

    private JournalLine withKind(JournalLine request, Kind kind) {
        return new JournalLine(
                kind,
                memberId,
                null,
                request.at(),
                request.heldAt(),
                request.by(),
                request.confirmedBy());
    }
}
