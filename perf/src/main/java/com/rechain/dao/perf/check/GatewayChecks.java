package com.rechain.dao.perf.check;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.perf.platform.Sql;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** Checks that the gateway returns the stored data, allowing time for caches to expire. */
final class GatewayChecks {

    private static final Duration MAX_STALE = Duration.ofSeconds(60);
    private static final long POLL_NANOS = Duration.ofMillis(500).toNanos();
    private static final String NEWEST =
            """
            SELECT p.id FROM proposal p JOIN space_reference s ON s.id = p.space_id AND s.visibility = 'PUBLIC'
            WHERE p.published_at IS NOT NULL ORDER BY p.listed_at DESC, p.id DESC LIMIT 10\
            """;
    private static final String CAST =
            "SELECT COUNT(*), COALESCE(SUM(weight), 0) FROM ballot WHERE proposal_id = ? AND weight > 0";

    private final ApiClient anonymous;
    private final Sql proposals;
    private final Sql voting;
    private final CheckResult shown =
            new CheckResult("the gateway lists the newest proposals with the correct tallies");

    GatewayChecks(ApiClient anonymous, Sql proposals, Sql voting) {
        this.anonymous = anonymous;
        this.proposals = proposals;
        this.voting = voting;
    }

    CheckResult run() {
        for (UUID id : proposals.list(NEWEST, row -> Columns.id(row, 1))) {
            checkListed(id);
            checkTally(id);
        }
        return shown;
    }

    private void checkListed(UUID id) {
        long deadline = System.nanoTime() + MAX_STALE.toNanos();
        while (!isListed(id)) {
            if (System.nanoTime() > deadline) {
                shown.addFailure("the list lacks " + id);
                return;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        shown.countChecked(1);
    }

    private boolean isListed(UUID id) {
        Reply list = anonymous.get("/api/v1/proposals?limit=100");
        return list.succeeded() && list.body().contains(id.toString());
    }

    private void checkTally(UUID id) {
        Reply tally = anonymous.get("/api/v1/proposals/" + id + "/tally");
        if (tally.text("code").equals("result-sealed")) {
            // A hidden or secret vote has no public tally before its result.
            return;
        }
        voting.forEachRow(
                CAST,
                List.of(id),
                row ->
                        shown.checkEqual(
                                id,
                                row.getLong(1) + " ballots of " + Columns.number(row, 2),
                                tally.json().path("ballots").asLong()
                                        + " ballots of "
                                        + tally.text("weight")));
    }
}
