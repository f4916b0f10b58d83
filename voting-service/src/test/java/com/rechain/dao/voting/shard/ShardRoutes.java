package com.rechain.dao.voting.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.test.backing.vitess.VitessAddress;
import com.rechain.dao.test.statement.StatementLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Asks vtgate where it sends each statement of the integration tests. Runs after the tests if they
 * used shards, reads the statements from {@link StatementLog#FILE} and writes {@code
 * target/vitess-routes.md}.
 */
class ShardRoutes {
    private static final Path REPORT = Path.of("target", "vitess-routes.md");

    /** Not those of Flyway, nor the search of tests for erased names. */
    private static final Pattern OURS =
            Pattern.compile(
                    "(?i)\\(?(SELECT|INSERT|UPDATE|DELETE)\\b(?!.*(flyway|information_schema|performance_schema|` WHERE LOCATE|_lock\\()).*");

    /** The statements that may use all shards, and why. None of them is part of a transaction. */
    private static final Map<Pattern, String> ACROSS =
            Map.ofEntries(
                    across(
                            "SELECT EXISTS .* AS due_\\d+|SELECT proposal_id(, \\w+)* FROM (box|electorate|secret_election) WHERE .*(state =|due_at <=) .*",
                            "schedulers look for what is due; each find is then taken by its key"),
                    across(
                            "SELECT .* FROM tally_counter \\w+ LEFT JOIN .*",
                            "the sweep looks for tallies that were not announced; each is then announced by its key"),
                    across(
                            "SELECT .* FROM ballot .*WHERE ballot.voter_id = .*",
                            "\"my ballots\", a screen that decides nothing"),
                    across(
                            "\\(?SELECT .* FROM box FORCE INDEX .*(STRAIGHT_|LEFT )JOIN .*",
                            "lists of a person's open votes; an invitee is then admitted by the key of each"),
                    across(
                            "SELECT .* FROM log_queue ORDER BY .*",
                            "the one log takes the entries of all shards; they are deleted shard by shard"),
                    across(
                            "SELECT .* FROM meeting_journal WHERE (member|holder)_id = .*|"
                                    + "SELECT .* FROM sheet_(row|correction) WHERE voter_id = .*|SELECT .* FROM trustee .*WHERE trustee.user_id = .*",
                            "the download of a person's data"),
                    across(
                            "INSERT .*INTO voter_space .*",
                            "only narrows the search for pending votes; committed by each shard for itself"),
                    across(
                            "SELECT .* FROM (box STRAIGHT_JOIN electorate|box FORCE INDEX \\(PRIMARY\\) WHERE(?!.*(?:UPDATE|SHARE))|tally_counter counter|result|ballot FORCE INDEX \\(PRIMARY\\) WHERE voter_id) .*proposal_id IN .*",
                            "the summaries of a list, and the phases of a meeting; they go to the shards of its votes"),
                    across(
                            "(UPDATE .*heartbeat SET|SELECT MIN.* FROM heartbeat).*",
                            "every shard has a heartbeat, and the oldest counts"),
                    across(
                            "(DELETE .*FROM|SELECT \\w+ FROM) (inbox|idempotency_key) WHERE \\w+_at.*",
                            "the purge, a step at a time and committed by each shard for itself"),
                    across(
                            "SELECT .* FROM auditor_link link LEFT JOIN box .*link\\.(secret_hash|space_id) .*",
                            "an auditor's secret does not name its vote, and an admin lists the links of a space"),
                    across(
                            "SELECT .* FROM box WHERE state IN \\('CLOSED', 'CANCELED'\\) AND NOT rehearsal AND space_id = .*",
                            "the votes of a space in the period of an audit"));

    private static final List<String> VOTE_PATH =
            List.of(
                    "FROM box .*LOCK IN SHARE MODE",
                    "FROM box .*FOR UPDATE",
                    "FROM electorate_entry .*FOR UPDATE",
                    "FROM electorate_flow_via .*JOIN electorate_flow",
                    "FROM ballot .*JOIN ballot_revision",
                    "FROM idempotency_key WHERE scope_id",
                    "INSERT INTO ballot_revision",
                    "INSERT INTO ballot ",
                    "INSERT INTO ballot .*ON DUPLICATE KEY UPDATE revision",
                    "UPDATE ballot SET weight",
                    "UPDATE electorate_flow SET",
                    "UPDATE electorate_entry SET",
                    "INSERT INTO ballot_reweighting",
                    "INSERT INTO tally_counter",
                    "INSERT INTO outbox",
                    "INSERT INTO log_queue",
                    "INTO secret_ballot",
                    "INSERT INTO idempotency_key",
                    "FROM tally_counter WHERE .*GROUP BY",
                    "FROM ballot .*GROUP BY choice",
                    "INSERT INTO result");

    private static final List<Route> ROUTES = new ArrayList<>();

    @BeforeAll
    static void askVtgate() throws IOException, SQLException {
        try (Connection vtgate = DriverManager.getConnection(VitessAddress.chosen().jdbcUrl())) {
            for (String statement : Files.readAllLines(StatementLog.FILE)) {
                if (OURS.matcher(statement).matches()) {
                    ROUTES.add(Route.of(vtgate, statement));
                }
            }
        }
    }

    @AfterAll
    static void keepTheReport() throws IOException {
        StringBuilder report = new StringBuilder("| shards | route | statement |\n|---|---|---|\n");
        ROUTES.stream().sorted().forEach(route -> report.append(route.line()));
        Files.writeString(REPORT, report);
    }

    @Test
    void aStatementGoesToOneShardUnlessThereIsAReason() {
        assertThat(ROUTES)
                .filteredOn(route -> !route.isOnOneShard())
                .extracting(Route::statement)
                .allMatch(statement ->
                        ACROSS.keySet().stream()
                                .anyMatch(reason -> reason.matcher(statement).matches()));
    }

    @Test
    void everyStepOfAVoteAndItsTallyWasSeenAndGoesToOneShard() {
        for (String step : VOTE_PATH) {
            assertThat(ROUTES)
                    .as(step)
                    .filteredOn(route -> Pattern.compile(step).matcher(route.statement()).find())
                    .filteredOn(route ->
                            !route.statement().contains("ballot.voter_id = x'")
                                    || route.statement().contains("ballot.proposal_id = x'"))
                    .isNotEmpty()
                    .allMatch(Route::isOnOneShard);
        }
    }

    /** Proves that the tests before this one really ran on several shards. */
    @Test
    void aTransactionInSingleModeIsRefusedTheSecondShard() throws SQLException {
        try (Connection vtgate = DriverManager.getConnection(VitessAddress.chosen().jdbcUrl());
                Statement sql = vtgate.createStatement()) {
            sql.execute("SET SESSION transaction_mode = 'single'");
            vtgate.setAutoCommit(false);
            sql.executeUpdate("UPDATE heartbeat SET beat_micros = beat_micros + 1 WHERE id = 14");

            assertThatThrownBy(() ->
                            sql.executeUpdate(
                                    "UPDATE heartbeat SET beat_micros = beat_micros + 1 WHERE id = 15"))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("multi-db transaction attempted");
            vtgate.rollback();
        }
    }

    @Test
    void transactionsReallyUsedBothShards() throws SQLException {
        try (Connection vtgate = DriverManager.getConnection(VitessAddress.chosen().jdbcUrl())) {
            for (String shard : Route.shards(vtgate)) {
                assertThat(Route.ballots(vtgate, shard)).as(shard).isPositive();
            }
        }
    }

    private static Map.Entry<Pattern, String> across(String statement, String reason) {
        return Map.entry(Pattern.compile(statement), reason);
    }
}
