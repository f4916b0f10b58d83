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
     * Decides whether a ballot is stored, repeats the current one, or is refused.
     *
     * @param weight the current weight of the voter's electorate entry; null if there is none
     * @param current the voter's current ballot; null if there is none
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
        // The revision acts as the idempotency key, so a retry gets its receipt even after the
        // close.
        if (current != null && signature.revision() == stored && current.hasSameContentAs(cast)) {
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
            // A member's own ballot replaces their proxy holder's; that is not a change of vote.
            return cast.holderId() == null
                    ? new Replace(current, weight)
                    : new BallotDecision.GiverVoted();
        }
        boolean mayChange = mayChange(cast, box);
        if (current.hasSameContentAs(cast) && !(mayChange && usesUpItsRevision(cast))) {
            return new Repeat(current);
        }
        return mayChange
                ? new Replace(current, weight)
                : new AlreadyVoted(current.revision(), current.castAt());
    }

    /**
     * Adjusts the decision on a ballot that a proxy holder casts for another member. If the
     * holder's own ballot already carries that weight, even the first separate ballot counts as a
     * change of vote.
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
     * Whether the same choice, signed again, is stored as a new revision. That voids any other
     * ballot that the wallet signed for this revision. A secret choice must be encrypted again
     * instead.
     */
    private static boolean usesUpItsRevision(SubmittedBallot cast) {
        return cast.signature() != null && cast.encrypted() == null;
    }

    /** Whether the ballot arrived strictly before the final minutes, which allow no changes. */
    private static boolean mayStillChange(SubmittedBallot cast, BoxStatus box) {
        Duration last = Duration.ofMinutes(cast.box().rules().provisions().finalMinutes());
        return cast.receivedAt().isBefore(box.endsAt().minus(last));
    }
}
