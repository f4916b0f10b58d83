package com.rechain.dao.voting.casting.writer.decision;

import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.box.ballot.SubmittedBallot;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.AlreadyVoted;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.First;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.NoWeightLeft;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.NotEligible;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.NotOpen;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.Repeat;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision.Replace;
import java.math.BigInteger;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides what happens to a ballot. A pure function. */
public final class BallotRules {
    private BallotRules() {}

    /**
     * @param weight the weight of the voter's electorate entry now, null if there is no entry
     * @param current the voter's current ballot, null if there is none
     */
    public static BallotDecision decide(
            SubmittedBallot cast,
            BoxStatus box,
            @Nullable BigInteger weight,
            @Nullable CurrentBallot current) {
        BallotDecision decision = byRules(cast, box, weight, current);
        WalletSignature signature = cast.signature();
        if (signature == null) {
            return decision;
        }
        int stored = current == null ? 0 : current.revision();
        // The revision is a signed ballot's idempotency key: a retry gets its receipt after the
        // close too.
        if (current != null && signature.revision() == stored && current.says(cast)) {
            return new Repeat(current);
        }
        // A signature fits only one revision, so sending an old one again changes nothing.
        return decision instanceof BallotDecision.Refusal || signature.revision() == stored + 1
                ? decision
                : new BallotDecision.WrongRevision(stored + 1);
    }

    private static BallotDecision byRules(
            SubmittedBallot cast,
            BoxStatus box,
            @Nullable BigInteger weight,
            @Nullable CurrentBallot current) {
        if (box.phaseAt(cast.receivedAt()) != Phase.ACTIVE) {
            return new NotOpen(box.nameAt(cast.receivedAt()), box.startsAt(), box.endsAt());
        }
        if (weight == null) {
            return new NotEligible();
        }
        if (current == null) {
            return weight.signum() == 0 ? new NoWeightLeft() : new First(weight);
        }
        if ((current.holderId() == null) != (cast.holderId() == null)) {
            // A giver's first own ballot is no change of vote.
            return cast.holderId() == null
                    ? new Replace(current, weight)
                    : new BallotDecision.GiverVoted();
        }
        boolean mayChange = mayChange(cast, box);
        if (current.says(cast) && !(mayChange && usesUpItsRevision(cast))) {
            return new Repeat(current);
        }
        return mayChange
                ? new Replace(current, weight)
                : new AlreadyVoted(current.revision(), current.castAt());
    }

    /**
     * Adjusts the decision on a holder's ballot for a giver. If the holder's own ballot has cast
     * that weight already, even the first one is a change of vote.
     */
    static BallotDecision afterHoldersOwn(
            BallotDecision decision,
            SubmittedBallot cast,
            BoxStatus box,
            @Nullable CurrentBallot holdersOwn) {
        return decision instanceof First && holdersOwn != null && !mayChange(cast, box)
                ? new AlreadyVoted(holdersOwn.revision(), holdersOwn.castAt())
                : decision;
    }

    private static boolean mayChange(SubmittedBallot cast, BoxStatus box) {
        return switch (cast.box().rules().changeOfVote()) {
            case NONE -> false;
            case UNTIL_CLOSE -> true;
            case UNTIL_LAST -> mayStillChange(cast, box);
        };
    }

    /**
     * Signing the same choice again voids any other ballot that the holder has signed for that
     * revision. A secret choice must be encrypted anew for that.
     */
    private static boolean usesUpItsRevision(SubmittedBallot cast) {
        return cast.signature() != null && cast.encrypted() == null;
    }

    /** The last minutes begin at an exact instant; from that instant on, nothing can be changed. */
    private static boolean mayStillChange(SubmittedBallot cast, BoxStatus box) {
        Duration last = Duration.ofMinutes(cast.box().rules().provisions().finalMinutes());
        return cast.receivedAt().isBefore(box.endsAt().minus(last));
    }
}
