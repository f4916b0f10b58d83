package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import com.rechain.dao.perf.check.reconcile.BallotAttemptComparison;
import com.rechain.dao.perf.check.reconcile.BallotAttemptComparison.Findings;
import com.rechain.dao.perf.check.reconcile.DatabaseStoredWrites;
import com.rechain.dao.perf.check.reconcile.EventLog;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.tally.verify.VerifyMain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a round after its vote has closed: compares the ballots that were sent with the database
 * and the events, checks the notifications, and runs the verifier.
 */
record ChaosAudit(ChaosTestbed testbed, EventLog events, boolean plantsLoss) {
    private static final Duration SETTLING = Duration.ofMinutes(3);
    private static final String NOTIFIED_ONCE =
            """
            SELECT COUNT(*) > 0 AND COUNT(*) = COUNT(DISTINCT account_id) FROM notifications.notification
            WHERE kind = 'RESULT' AND proposal_id = UNHEX(REPLACE(?, '-', ''))\
            """;
    private static final String LOGGED = "SELECT COUNT(*) = 0 FROM voting.log_queue";

    /** The findings of a round. It has passed if there are no problems. */
    record Verdict(ChaosRound round, Findings findings, List<String> problems) {
        Object[] cells() {
            ChaosVoters voters = round.voters();
            return new Object[] {
                round.fault(),
                voters.operations(),
                voters.intents().stream().filter(BallotAttempt::acknowledged).count(),
                findings.lost(),
                findings.doubled(),
                voters.errors(),
                round.recovery()
                        .map(time -> "%.1f s".formatted(time.toMillis() / 1e3))
                        .orElse("never")
            };
        }
    }

    Verdict check(ChaosRound round) throws SQLException, IOException, InterruptedException {
        List<String> problems = new ArrayList<>(round.voters().problems());
        if (round.recovery().isEmpty()) {
            problems.add("requests still failed when the vote closed");
        }
        String proposal = round.proposal().toString();
        Duration limit = Duration.between(Instant.now(), round.endsAt());
        if (!Await.until(
                limit.isNegative() ? SETTLING : limit.plus(SETTLING),
                () ->
                        testbed.isTrueOnPrimary(NOTIFIED_ONCE, proposal)
                                && testbed.isTrueOnPrimary(LOGGED))) {
            problems.add("the result was not logged, or not told once to each member");
        }
        if (plantsLoss) {
            plantLoss(round);
        }
        try (Connection primary = testbed.primary().connect()) {
            Findings findings =
                    BallotAttemptComparison.of(
                            proposal,
                            round.voters().intents(),
                            new DatabaseStoredWrites(primary),
                            events.awaitAllEvents(primary));
            problems.addAll(findings.all().mismatches());
            problems.addAll(verify(round));
            return new Verdict(round, findings, problems);
        }
    }

    private void plantLoss(ChaosRound round) {
        BallotAttempt victim =
                round.voters().intents().stream()
                        .filter(BallotAttempt::acknowledged)
                        .findFirst()
                        .orElseThrow();
        Sql.on(testbed.primary())
                .execute(
                        "DELETE FROM voting.ballot_revision WHERE reason = '" + victim.key() + "'");
    }

    /**
     * Runs {@code ./dao verify} and returns its output if it fails, otherwise an empty list. The
     * log must be consistent with the checkpoint from before the fault.
     */
    private List<String> verify(ChaosRound round) throws IOException, InterruptedException {
        Path checkpoint =
                Files.writeString(testbed.platform().folder("checkpoint.txt"), round.checkpoint());
        String page = testbed.platform().gateway().resolve("/p/" + round.proposal()).toString();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int status =
                VerifyMain.run(
                        new String[] {page, "--checkpoint", checkpoint.toString()}, null, out, out);
        return status == 0
                ? List.of()
                : List.of(
                        "the verifier says:\n" + output.toString(StandardCharsets.UTF_8).indent(4));
    }
}
