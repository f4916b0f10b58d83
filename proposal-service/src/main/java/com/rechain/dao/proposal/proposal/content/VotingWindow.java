package com.rechain.dao.proposal.proposal.content;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.runtime.json.TimeText;
import com.rechain.dao.proposal.ProposalConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The half-open period {@code [start, end)} in which ballots are accepted, and its limits. */
public record VotingWindow(Instant start, Instant end) {

    /** The window of a proposal that is published at {@code now}. */
    public static VotingWindow at(Instant now, @Nullable Instant startsAt, Instant endsAt) {
        return new VotingWindow(startsAt == null ? now : startsAt, endsAt);
    }

    /** The validation errors of this window if the proposal is published at {@code now}. */
    public List<FieldError> errors(Instant now, ProposalConfig limits) {
        List<FieldError> errors = new ArrayList<>();
        if (start.isBefore(now)) {
            errors.add(
                    new FieldError(
                            "startsAt",
                            "future",
                            "%s is in the past. Send a later time, or none to start when the proposal is published."
                                    .formatted(start)));
        }
        if (start.isAfter(now.plus(limits.maxLeadTime()))) {
            errors.add(
                    new FieldError(
                            "startsAt",
                            "lead-time",
                            "Voting must start within %s from now."
                                    .formatted(TimeText.inWords(limits.maxLeadTime()))));
        }
        Duration period = Duration.between(start, end);
        if (period.compareTo(limits.minVotingPeriod()) < 0
                || period.compareTo(limits.maxVotingPeriod()) > 0) {
            errors.add(new FieldError("endsAt", "voting-period", period(limits)));
        }
        return errors;
    }

    private String period(ProposalConfig limits) {
        String bounds =
                "Voting must last between %s and %s."
                        .formatted(
                                TimeText.inWords(limits.minVotingPeriod()),
                                TimeText.inWords(limits.maxVotingPeriod()));
        return end.isAfter(start) ? bounds : "%s is not after the start. %s".formatted(end, bounds);
    }
}
