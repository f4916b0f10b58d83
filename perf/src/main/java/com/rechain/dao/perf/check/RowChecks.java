package com.rechain.dao.perf.check;

import com.rechain.dao.perf.platform.Sql;
import java.util.List;

/** Checks that need one statement in one schema. */
final class RowChecks {
    private RowChecks() {}

    static List<CheckResult> users(Sql users) {
        return List.of(
                check(
                        users,
                        "every account has a way to sign in",
                        "account",
                        """
                        SELECT a.handle FROM account a LEFT JOIN credential c ON c.account_id = a.id
                        WHERE c.id IS NULL AND a.status <> 'DELETED' AND a.home_space_id IS NULL
                            AND a.wallet_address IS NULL AND a.email_verified_at IS NULL\
                        """),
                check(
                        users,
                        "every space has an owner and a roster",
                        "space",
                        """
                        SELECT s.slug FROM space s LEFT JOIN roster r ON r.space_id = s.id
                        WHERE r.space_id IS NULL OR NOT EXISTS (
                            SELECT 1 FROM membership m WHERE m.space_id = s.id AND m.role = 'OWNER' AND m.state = 'ACTIVE')\
                        """),
                check(
                        users,
                        "every member's weight is on the ledger",
                        "membership",
                        """
                        SELECT HEX(m.account_id) FROM membership m JOIN space s ON s.id = m.space_id
                        WHERE s.token_contract IS NULL AND NOT EXISTS (SELECT 1 FROM weight_checkpoint w
                            WHERE w.space_id = m.space_id AND w.account_id = m.account_id)\
                        """),
                check(
                        users,
                        "no member delegates more than 100 %",
                        "delegation_set",
                        """
                        SELECT HEX(delegator_id) FROM delegation_part
                        GROUP BY space_id, delegator_id, scope, effective_at HAVING SUM(basis_points) > 10000\
                        """));
    }

    static List<CheckResult> proposals(Sql proposals) {
        return List.of(
                check(
                        proposals,
                        "the numbers of each space's proposals are unique and complete",
                        "proposal_number",
                        """
                        SELECT HEX(n.space_id) FROM proposal_number n
                        JOIN (SELECT space_id, MAX(number) AS last_number, COUNT(*) AS many FROM proposal
                                WHERE author_id <> UNHEX(REPEAT('0', 32)) GROUP BY space_id) p
                            ON p.space_id = n.space_id
                        WHERE n.last_number <> p.last_number OR p.many > p.last_number\
                        """),
                check(
                        proposals,
                        "frozen rules match their hash",
                        "proposal",
                        """
                        SELECT HEX(id) FROM proposal
                        WHERE rules_hash IS NOT NULL AND UNHEX(rules_hash) <> UNHEX(SHA2(rules, 256))\
                        """),
                check(
                        proposals,
                        "the current wording of every proposal is among its versions",
                        "proposal",
                        """
                        SELECT HEX(p.id) FROM proposal p LEFT JOIN proposal_version v
                            ON v.proposal_id = p.id AND v.revision = p.revision
                        WHERE v.proposal_id IS NULL\
                        """));
    }

    static List<CheckResult> voting(Sql voting) {
        return List.of(
                check(
                        voting,
                        "every ballot is from an eligible voter and has the weight of the"
                                + " electorate",
                        "ballot",
                        """
                        SELECT HEX(b.voter_id) FROM ballot b LEFT JOIN electorate_entry e
                            ON e.proposal_id = b.proposal_id AND e.voter_id = b.voter_id
                        WHERE e.voter_id IS NULL OR b.weight <> e.own_weight + e.received_weight - e.overridden_weight\
                        """),
                check(
                        voting,
                        "every ballot matches its last revision",
                        "ballot",
                        """
                        SELECT HEX(b.voter_id) FROM ballot b LEFT JOIN ballot_revision r
                            ON r.proposal_id = b.proposal_id AND r.voter_id = b.voter_id AND r.revision = b.revision
                        WHERE r.voter_id IS NULL OR r.choice <> b.choice OR r.ballot_hash <> b.ballot_hash OR r.cast_at < b.cast_at\
                        """));
    }

    private static CheckResult check(
            Sql schema, String claim, String table, String violationsQuery) {
        CheckResult result = new CheckResult(claim);
        result.countChecked(schema.queryLong("SELECT COUNT(*) FROM " + table));
        schema.forEachRow(violationsQuery, row -> result.addFailure(row.getString(1)));
        return result;
    }
}
