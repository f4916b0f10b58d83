package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.voting.box.Box;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** The payload of tally.updated.v1. Options without a score are left out. */
record TallyUpdated(
        UUID proposalId, Instant asOf, long ballots, String weight, List<Score> scores) {
    static final String TYPE = "tally.updated.v1";

    // Scores do not depend on the electorate.
    private static final Eligible NO_ELECTORATE = new Eligible(BigInteger.ZERO, 0);

    /** The score of the option with number {@code choice}, counted from 1. */
    record Score(int choice, String score) {}

    static TallyUpdated of(Box box, Tally tally, List<Integer> withdrawn, Instant asOf) {
        List<Rational> scores = box.decide(tally, NO_ELECTORATE.withWithdrawn(withdrawn)).scores();
        return new TallyUpdated(
                box.proposalId(),
                asOf,
                tally.total().ballots(),
                tally.total().weight().toString(),
                IntStream.range(0, scores.size())
                        .filter(i -> scores.get(i).signum() > 0)
                        .mapToObj(i -> new Score(i + 1, scores.get(i).text()))
                        .toList());
    }
}
