package com.rechain.dao.tally.verify.statement;

import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.RecordCheck;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Holds a {@link Statement} for each vote of an archive, and sums them up for the verdict. */
public final class Statements {

    private final Map<UUID, Statement> votes = new LinkedHashMap<>();
    private final boolean isOfMeeting;

    public Statements(boolean isOfMeeting) {
        this.isOfMeeting = isOfMeeting;
    }

    /** Creates a vote's statement from its log records. The recount must have succeeded. */
    public Statement begin(ShownVote vote, RecordCheck records) {
        Statement statement =
                new Statement(
                        votes.size() + 1,
                        vote,
                        records.weightDecimals(),
                        records.field(Kind.PAPER, "voters").size());
        votes.put(vote.id(), statement);
        Instant end = vote.frame().endsAt();
        Instant scheduled = vote.frame().scheduledEndsAt();
        if (vote.rules().chairEnds() && end.isBefore(scheduled) && !statement.haveAllVoted()) {
            statement.add(Remark.CLOSED_EARLY);
        }
        if (vote.rules().chairEnds() && end.isAfter(scheduled)) {
            statement.add(Remark.EXTENDED);
        }
        if (vote.decidesNothing()) {
            statement.add(Remark.NO_BALLOTS);
        }
        if (!records.all(Kind.CANDIDATE_WITHDRAWN).isEmpty()) {
            statement.add(Remark.WITHDRAWN);
        }
        if (records.all(Kind.INVITEE_ADMITTED).stream()
                .anyMatch(admitted -> admitted.fields().has("readdressed"))) {
            statement.add(Remark.READDRESSED);
        }
        return statement;
    }

    /** The vote's statement; empty after a discrepancy. */
    public Optional<Statement> of(UUID voteId) {
        return Optional.ofNullable(votes.get(voteId));
    }

    public void add(UUID voteId, Remark remark) {
        of(voteId).ifPresent(statement -> statement.add(remark));
    }

    public void print(Findings findings) {
        votes.values()
                .forEach(vote ->
                        vote.print(isOfMeeting ? "Vote " + vote.number() : "Question", findings));
    }

    public List<String> summary() {
        List<String> sentences = new ArrayList<>();
        long ballots = votes.values().stream().mapToLong(Statement::platformBallots).sum();
        if (ballots > 0) {
            sentences.add(
                    "Members have no keys, so %s on the platform's word."
                            .formatted(
                                    ballots == 1 ? "1 ballot rests" : ballots + " ballots rest"));
        }
        decisive("The platform's word", Statement::platformDecides).ifPresent(sentences::add);
        decisive("The officers' word", Statement::officersDecide).ifPresent(sentences::add);
        votes.values().stream()
                .flatMap(vote -> vote.remarks().stream())
                .distinct()
                .sorted()
                .map(remark -> remark.caveat)
                .filter(Objects::nonNull)
                .forEach(sentences::add);
        return sentences;
    }

    private Optional<String> decisive(String word, Predicate<Statement> decides) {
        String numbers =
                votes.values().stream()
                        .filter(decides)
                        .map(vote -> Integer.toString(vote.number()))
                        .collect(Collectors.joining(", "));
        String where = isOfMeeting ? " of vote " + numbers : "";
        return numbers.isEmpty()
                ? Optional.empty()
                : Optional.of(word + " can decide the outcome" + where + ".");
    }
}
