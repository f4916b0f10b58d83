package com.rechain.dao.perf.lab.community;

import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.platform.Platform;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.perf.scenario.LoadCase;

/** Checks that the databases contain the rows that a test needs. */
public final class RequiredRows {
    private RequiredRows() {}

    /**
     * @throws UsageException when there are too few; the message says how to create them
     */
    public static void require(Platform platform, LoadCase loadCase) {
        var rows = loadCase.data().rows();
        require(platform, loadCase, "users.account", rows.users());
        require(platform, loadCase, "proposals.proposal", rows.proposals());
        require(platform, loadCase, "voting.ballot", rows.votes());
    }

    private static void require(Platform platform, LoadCase loadCase, String table, long wanted) {
        long rows =
                wanted == 0
                        ? 0
                        : Sql.opening(platform::primary).queryLong("SELECT COUNT(*) FROM " + table);
        if (rows < wanted) {
            throw new UsageException(
                    "%s at scale %s needs %d rows in %s, but there are %d: run ./dao up and ./dao perf seed, then this test with --url."
                            .formatted(
                                    loadCase.name(), loadCase.scale().text(), wanted, table, rows));
        }
    }
}
