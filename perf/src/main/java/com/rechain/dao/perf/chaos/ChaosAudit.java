package com.rechain.dao.perf.chaos;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.chaos.ChaosRound.Load;
import com.rechain.dao.perf.check.reconcile.BallotAttempt;
import com.rechain.dao.perf.check.reconcile.BallotAttemptComparison;
import com.rechain.dao.perf.check.reconcile.BallotAttemptComparison.Findings;
import com.rechain.dao.perf.check.reconcile.DatabaseStoredWrites;
import com.rechain.dao.perf.check.reconcile.Event;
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
 * Checks the rounds after their votes have closed: compares the ballots that were sent with the
 * database and the events, checks the notifications, and runs the verifier.
 */
record ChaosAudit(ChaosTestbed testbed, EventLog events, boolean plantsLoss) {
    private static final Duration SETTLING = Duration.ofMinutes(3);
    private static final String CONCLUDED =
            "SELECT status = 'CONCLUDED' FROM proposals.proposal WHERE id = ?";
    private static final String NOTIFIED_ONCE =
            """
            SELECT COUNT(*) > 0 AND COUNT(*) = COUNT(DISTINCT account_id) FROM notifications.notification
            WHERE kind = 'RESULT' AND proposal_id = ?\
            """;
    private static final String LOGGED = "SELECT COUNT(*) = 0 FROM voting.log_queue";

    /** The findings of one vote of a round. It has passed if there are no problems. */
    record Verdict(Fault fault, Load load, Findings findings, List<String> problems) {
        String kind() {
            return load.voters().vote().kind();
        }

        Object[] cells() {
            ChaosVoters voters = load.voters();
            return new Object[] {
                fault,
                kind(),
                voters.requests().operations(),
                voters.ballots().stream().filter(BallotAttempt::acknowledged).count(),
                findings.lost(),
                findings.doubled(),
                voters.requests().errors(),
                load.recovery()
                        .map(time -> "%.1f s".formatted(time.toMillis() / 1e3))
                        .orElse("never")
            };
        }
    }

    /** Waits for all results first, so that the events are read only once. */
    List<Verdict> check(List<ChaosRound> rounds)
            throws SQLException, IOException, InterruptedException {
        rounds.forEach(round -> round.loads().forEach(load -> awaitResult(round, load.voters())));
        List<Verdict> verdicts = new ArrayList<>();
        try (Connection primary = testbed.primary().connect()) {
            List<Event> published = events.awaitAllEvents(primary);
            for (ChaosRound round : rounds) {
                for (Load load : round.loads()) {
                    verdicts.add(check(round, load, primary, published));
                }
            }
        }
        return verdicts;
    }

    private void awaitResult(ChaosRound round, ChaosVoters voters) {
        ChaosVote vote = voters.vote();
        Duration limit = Duration.between(Instant.now(), round.endsAt());
        if (!Await.until(
                limit.isNegative() ? SETTLING : limit.plus(SETTLING),
                () ->
                        testbed.isTrueOnPrimary(CONCLUDED, vote.proposal())
                                && (!vote.announcesResult()
                                        || testbed.isTrueOnPrimary(NOTIFIED_ONCE, vote.proposal()))
                                && testbed.isTrueOnPrimary(LOGGED))) {
            voters.requests()
                    .addProblem("the result was not logged, or not told once to each member");
        }
    }

    private Verdict check(ChaosRound round, Load load, Connection primary, List<Event> published)
            throws IOException, InterruptedException {
        ChaosVoters voters = load.voters();
        List<String> problems = new ArrayList<>(voters.requests().problems());
        if (load.recovery().isEmpty()) {
            problems.add("requests still failed when the vote closed");
        }
        problems.addAll(voters.vote().finish(testbed));
        if (plantsLoss) {
            plantLoss(voters);
        }
        Findings findings =
                BallotAttemptComparison.of(
                        voters.vote().proposal().toString(),
                        voters.ballots(),
                        new DatabaseStoredWrites(primary),
                        published);
        problems.addAll(findings.all().mismatches());
        problems.addAll(verify(round, voters.vote()));
        return new Verdict(round.fault(), load, findings, problems);
    }

    private void plantLoss(ChaosVoters voters) {
        BallotAttempt victim =
                voters.ballots().stream()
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
    private List<String> verify(ChaosRound round, ChaosVote vote)
            throws IOException, InterruptedException {
        Path checkpoint =
                Files.writeString(testbed.platform().folder("checkpoint.txt"), round.checkpoint());
        List<String> arguments = new ArrayList<>(vote.verifierArguments(testbed));
        arguments.addAll(List.of("--checkpoint", checkpoint.toString()));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int status = VerifyMain.run(arguments.toArray(String[]::new), null, out, out);
        return status == 0
                ? List.of()
                : List.of(
                        "the verifier says:\n" + output.toString(StandardCharsets.UTF_8).indent(4));
    }
}
