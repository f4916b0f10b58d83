package com.rechain.dao.perf.check.reconcile;

import com.rechain.dao.perf.platform.Sql;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Reads the ledger from the services' schemas on the primary. */
public final class DatabaseStoredWrites implements StoredWrites {
    private static final String UUID_OF =
            "LOWER(INSERT(INSERT(INSERT(INSERT(HEX(%s),9,0,'-'),14,0,'-'),19,0,'-'),24,0,'-'))";

    private final Sql primary;

    public DatabaseStoredWrites(Connection primary) {
        this.primary = Sql.on(primary);
    }

    @Override
    public List<Account> accounts(String prefix) {
        return primary.list(
                "SELECT " + uuid("id") + ", handle FROM users.account WHERE handle LIKE ?",
                row -> new Account(row.getString(1), row.getString(2)),
                prefix + "-%");
    }

    @Override
    public List<Proposal> proposals(String prefix) {
        return primary.list(
                "SELECT "
                        + uuid("id")
                        + ", title, published_at IS NOT NULL FROM proposals.proposal WHERE title LIKE ?",
                row -> new Proposal(row.getString(1), row.getString(2), row.getBoolean(3)),
                prefix + " %");
    }

    @Override
    public List<Ballot> ballots(Collection<String> proposals) {
        String sql =
                "SELECT "
                        + uuid("b.proposal_id")
                        + ", "
                        + uuid("b.voter_id")
                        + ", b.revision, COUNT(r.revision), b.choice, b.weight FROM voting.ballot b"
                        + " LEFT JOIN voting.ballot_revision r ON r.proposal_id = b.proposal_id AND r.voter_id = b.voter_id"
                        + " WHERE b.proposal_id = UNHEX(?)"
                        + " GROUP BY b.proposal_id, b.voter_id, b.revision, b.choice, b.weight";
        List<Ballot> ballots = new ArrayList<>();
        for (String proposal : proposals) {
            ballots.addAll(
                    primary.list(
                            sql,
                            row ->
                                    new Ballot(
                                            row.getString(1),
                                            row.getString(2),
                                            row.getInt(3),
                                            row.getInt(4),
                                            row.getString(5),
                                            row.getString(6)),
                            hex(proposal)));
        }
        return ballots;
    }

    @Override
    public List<Revision> revisions(String proposal) {
        return primary.list(
                "SELECT "
                        + uuid("r.voter_id")
                        + ", r.revision, r.choice, COALESCE(r.reason, ''), r.receipt, (SELECT COUNT(*) FROM voting.log_entry e"
                        + " WHERE e.proposal_id = r.proposal_id AND e.record_hash = r.ballot_hash)"
                        + " FROM voting.ballot_revision r WHERE r.proposal_id = UNHEX(?)",
                row ->
                        new Revision(
                                row.getString(1),
                                row.getInt(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                row.getInt(6)),
                hex(proposal));
    }

    @Override
    public Map<String, Counter> counters(String proposal) {
        Map<String, Counter> counters = new TreeMap<>();
        primary.list(
                        "SELECT choice, SUM(ballots), SUM(weight) FROM voting.tally_counter WHERE proposal_id = UNHEX(?) GROUP BY choice",
                        row -> new Counter(row.getString(1), row.getLong(2), row.getString(3)),
                        hex(proposal))
                .forEach(counter -> counters.put(counter.choice(), counter));
        return counters;
    }

    @Override
    public Numbers numbers(String space) {
        String id = hex(space);
        return primary.list(
                        "SELECT COALESCE((SELECT last_number FROM proposals.proposal_number WHERE space_id = UNHEX(?)), 0),"
                                + " COALESCE(MAX(number), 0), COUNT(*) FROM proposals.proposal WHERE space_id = UNHEX(?)",
                        row -> new Numbers(row.getLong(1), row.getLong(2), row.getLong(3)),
                        id,
                        id)
                .getFirst();
    }

    @Override
    public List<File> files(String space) {
        return primary.list(
                "SELECT "
                        + uuid("f.id")
                        + ", f.name, f.bytes, f.state = 'AVAILABLE' AND d.id IS NULL FROM media.file f"
                        + " LEFT JOIN media.discarded_content d ON d.id = f.id"
                        + " WHERE f.space_id = UNHEX(?)",
                row ->
                        new File(
                                row.getString(1),
                                row.getString(2),
                                row.getLong(3),
                                row.getBoolean(4)),
                hex(space));
    }

    @Override
    public long usedBytes(String space) {
        return primary.queryLong(
                "SELECT COALESCE(SUM(bytes), 0) FROM media.space_usage WHERE space_id = UNHEX(?)",
                hex(space));
    }

    private static String uuid(String column) {
        return UUID_OF.formatted(column);
    }

    private static String hex(String id) {
        return UUID.fromString(id).toString().replace("-", "");
    }
}
