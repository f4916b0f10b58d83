package com.rechain.dao.perf.check;

import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.services.Schema;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs all checks on snapshots of the primary, and compares the gateway's responses with them. */
public record DataChecks(PlatformDatabases target, PrintStream out) {

    /** Runs all checks and prints one line for each; true if all pass. */
    public boolean run() throws SQLException {
        long started = System.nanoTime();
        List<CheckResult> all = new ArrayList<>();
        try (Connection ofUsers = target.primary(Schema.USERS);
                Connection ofProposals = target.primary(Schema.PROPOSALS);
                Connection ofVoting = target.primary(Schema.VOTING)) {
            Sql users = snapshot(ofUsers);
            Sql proposals = snapshot(ofProposals);
            Sql voting = snapshot(ofVoting);
            all.addAll(RowChecks.users(users));
            all.addAll(RowChecks.proposals(proposals));
            all.addAll(RowChecks.voting(voting));
            all.addAll(new VoteChecks(voting).run());
            all.addAll(new ElectorateChecks(users, voting).run());
            all.add(new BallotChecks(voting).run());
            all.addAll(new CrossServiceChecks(users, proposals, voting).run());
            all.add(new GatewayChecks(target.anonymous(), proposals, voting).run());
        }
        all.forEach(result -> out.println(result.line()));
        boolean holds = all.stream().allMatch(CheckResult::holds);
        out.printf(
                "%s, %,d checks in %,.1f s%n",
                holds ? "All checks passed" : "Some checks FAILED",
                all.size(),
                (System.nanoTime() - started) / 1e9);
        return holds;
    }

    /** Starts a transaction in which all reads see the same snapshot. */
    private static Sql snapshot(Connection connection) {
        Sql sql = Sql.on(connection);
        sql.execute("SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ");
        sql.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
        return sql;
    }
}
