package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.voting.box.Box;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * The SQL that adds up tallies, from the counters or from the ballots. Anonymous (urn) ballots have
 * no choice, so a non-secret tally leaves them out.
 */
public final class TallyRows {
    private static final String COUNTERS =
            """
            SELECT choice, SUM(weight), SUM(ballots) FROM tally_counter
            WHERE proposal_id = ? GROUP BY choice\
            """;
    private static final String BALLOTS =
            """
            SELECT choice, SUM(weight), COUNT(*) FROM ballot FORCE INDEX (PRIMARY)
            WHERE proposal_id = ? AND voter_id > ? AND voter_id <= ? AND weight > 0 GROUP BY choice\
            """;

    private static final String BALLOTS_BY_WEIGHT =
            """
            SELECT choice, SUM(weight), COUNT(*) FROM ballot FORCE INDEX (PRIMARY)
            WHERE proposal_id = ? AND voter_id > ? AND voter_id <= ? AND weight > 0 GROUP BY choice, weight\
            """;

    private static final String TURNOUT =
            """
            SELECT COALESCE(SUM(weight), 0), COUNT(*) FROM ballot FORCE INDEX (PRIMARY)
            WHERE proposal_id = ? AND weight > 0\
            """;
    // Ballots per statement. Counting a million at once would always exceed the driver's timeout.
    private static final int BALLOTS_PER_STATEMENT = 100_000;
    private static final String END_OF_PART =
            """
            SELECT voter_id FROM ballot FORCE INDEX (PRIMARY)
            WHERE proposal_id = ? AND voter_id > ? ORDER BY voter_id LIMIT 1 OFFSET ?\
            """;

    private static final String LATEST_CAST_AT =
            "SELECT cast_at FROM ballot WHERE proposal_id = ? ORDER BY cast_at DESC LIMIT 1";

    private TallyRows() {}

    /** The running tally. Reads a few rows, however many ballots there are. */
    public static Tally running(Connection connection, Box box) throws SQLException {
        Tally tally = box.emptyTally();
        add(
                tally,
                connection,
                Sql.of(COUNTERS, box.proposalId()),
                counter -> choiceOfCounter(box, counter));
        return tally;
    }

    /** Counts all current ballots again. Ballots without weight are not counted. */
    public static Tally recount(Connection connection, Box box) throws SQLException {
        if (!box.rules().isSecret()) {
            return recount(connection, box, BALLOTS_PER_STATEMENT);
        }
        Tally turnout = box.emptyTally();
        add(
                turnout,
                box,
                Box.SECRET_COUNTER,
                Sql.of(TURNOUT, box.proposalId())
                        .first(connection, row -> new Count(Columns.number(row, 1), row.getLong(2)))
                        .orElseThrow());
        return turnout;
    }

    /** Counts at most {@code part} ballots with one statement. */
    static Tally recount(Connection connection, Box box, int part) throws SQLException {
        String sql = box.system().countsByWeight() ? BALLOTS_BY_WEIGHT : BALLOTS;
        Tally tally = box.emptyTally();
        UUID after = Ids.BEFORE_ALL;
        while (!after.equals(Ids.AFTER_ALL)) {
            UUID last = endOfPart(connection, box.proposalId(), after, part).orElse(Ids.AFTER_ALL);
            add(tally, connection, Sql.of(sql, box.proposalId(), after, last), box::parseChoice);
            after = last;
        }
        return tally;
    }

    private static Optional<UUID> endOfPart(
            Connection connection, UUID proposalId, UUID after, int part) throws SQLException {
        return Sql.of(END_OF_PART, proposalId, after, part - 1).ids(connection).stream()
                .findFirst();
    }

    /**
     * The time of the latest first ballot of any voter; empty if there are no ballots. If ballots
     * cannot be replaced, this is the time of the last ballot.
     */
    public static Optional<Instant> lastFirstCast(Connection connection, UUID proposalId)
            throws SQLException {
        return Sql.of(LATEST_CAST_AT, proposalId).first(connection, row -> Columns.instant(row, 1));
    }

    /** Adds the change of a counter to a tally. */
    public static void add(Tally tally, Box box, String counter, Count change) {
        tally.add(choiceOfCounter(box, counter), change);
    }

    private static void add(
            Tally tally, Connection connection, Sql counts, Function<String, Choice> choices)
            throws SQLException {
        counts.forEach(
                connection,
                row -> {
                    String choice = row.getString(1);
                    if (!Box.isInUrn(choice)) {
                        tally.add(
                                choices.apply(choice),
                                new Count(Columns.number(row, 2), row.getLong(3)));
                    }
                });
    }

    private static Choice choiceOfCounter(Box box, String counter) {
        return box.system().countsByWeight()
                ? box.parseChoice(StrictJson.parse(counter).orElseThrow().path(0))
                : box.parseChoice(counter);
    }
}
