package com.rechain.dao.voting.box.paper;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.SealedDecision;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.TallyRows;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides a vote together with its urn, if any: the hand-counted totals of anonymous ballots.
 *
 * @param inUrn the number and weight of the ballots in the urn
 */
public record UrnCount(Box box, @Nullable Urn urn, Count inUrn) {

    public static UrnCount withoutUrn(Box box) {
        return new UrnCount(box, null, Count.ZERO);
    }

    /** The vote's urn, if any. Runs no query unless the rules allow paper. */
    public static UrnCount find(Connection connection, Box box) throws SQLException {
        return ConfirmedTellerSheet.find(connection, box)
                .filter(sheet -> sheet.urn() != null)
                .map(sheet -> new UrnCount(box, sheet.urn(), sheet.cast()))
                .orElseGet(() -> withoutUrn(box));
    }

    /**
     * Whether a vote has encrypted ballots but too few to decrypt, so that no urn can give it a
     * result. Always false for an optimistic vote, which can pass undecrypted and so needs its urn.
     * Runs no query for a non-secret vote.
     */
    public static boolean hasTooFewOnline(Connection connection, Box box) throws SQLException {
        long minBallots = box.rules().provisions().leastBallots();
        if (minBallots <= 1 || box.rules().system() == SystemName.OPTIMISTIC) {
            return false;
        }
        long online = find(connection, box).encrypted(TallyRows.running(connection, box)).ballots();
        return online > 0 && online < minBallots;
    }

    /** Whether the urn's totals are consistent with the weight of its stored ballots. */
    public boolean fits() {
        return urn == null
                || urn.faults(box.rules(), box.choices().size(), inUrn.weight()).isEmpty();
    }

    public Decision decide(Tally open, Eligibility eligible) {
        return urn == null
                ? box.decide(open, eligible)
                : urn.decide(box.rules(), open, inUrn, eligible);
    }

    /** The encrypted ballots in the turnout of a secret vote. */
    public Count encrypted(Tally turnout) {
        return turnout.total().plus(inUrn.negated());
    }

    /** The ruling of a secret vote that needs no decryption; otherwise empty. */
    public Optional<Ruling> withoutDecrypting(Count encrypted, Eligibility eligible) {
        return urn == null
                ? SealedDecision.of(box.rules(), box.choices().size(), encrypted, eligible)
                : urn.withoutDecrypting(box.rules(), encrypted, inUrn, eligible);
    }

    public Decision decideSecret(
            List<BigInteger> decrypted, Count encrypted, Eligibility eligible) {
        return urn == null
                ? box.decideSecret(decrypted, encrypted, eligible)
                : urn.decide(
                        box.rules(), box.secretVote().sums(decrypted, encrypted), inUrn, eligible);
    }
}
