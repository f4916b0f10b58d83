package com.rechain.dao.voting.counting.tally;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.SecretLimits;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.store.EligibilityRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.secret.election.SecretElection;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data from which a running tally is computed, read over one connection.
 *
 * @param totals the totals of a secret vote, once they are decrypted
 * @param urnCount the hand-counted totals of anonymous ballots (the urn), if any
 */
record TallySnapshot(
        BoxStatus status,
        Tally tally,
        Eligibility eligible,
        @Nullable List<BigInteger> totals,
        UrnCount urnCount) {

    Decision decide(Box box) {
        if (!box.rules().isSecret()) {
            return urnCount.decide(tally, eligible);
        }
        int answers = (int) SecretLimits.answers(box.rules(), box.choices().size());
        // If the ballots stay encrypted, show no totals, not even those of the urn.
        UrnCount shown =
                totals == null && !urnCount.encrypted(tally).isZero()
                        ? UrnCount.withoutUrn(box)
                        : urnCount;
        return shown.decideSecret(
                totals == null ? Collections.nCopies(answers, BigInteger.ZERO) : totals,
                shown.encrypted(tally),
                eligible);
    }

    /** The snapshot; empty if this database, such as a lagging replica, lacks the box. */
    static Optional<TallySnapshot> find(Connection connection, Box box) throws SQLException {
        Optional<BoxStatus> row = BoxRows.status(connection, box.proposalId());
        return row.isEmpty() ? Optional.empty() : Optional.of(read(connection, box, row.get()));
    }

    private static TallySnapshot read(Connection connection, Box box, BoxStatus row)
            throws SQLException {
        // Read ballots first, or a represented voter who votes between the reads would count twice.
        Tally tally = TallyRows.running(connection, box);
        return new TallySnapshot(
                row,
                tally,
                EligibilityRows.find(connection, box),
                box.rules().isSecret()
                        ? SecretElectionRows.find(connection, box.proposalId())
                                .map(SecretElection::totals)
                                .orElse(null)
                        : null,
                row.isUnsealed() ? UrnCount.find(connection, box) : UrnCount.withoutUrn(box));
    }
}
