package com.rechain.dao.tally.verify.meeting;

import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Findings;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Marks a vote whose voters or weights are not those of the meeting's earlier votes. */
final class RegisterCheck {

    /** Invitees have new ids in each vote, so they are added up under this one. */
    private static final UUID INVITEES = new UUID(0, 0);

    private final LastKnown heads = new LastKnown();
    private final LastKnown weights = new LastKnown();

    void check(MeetingVote vote, Findings findings) {
        boolean hasOtherVoters = heads.update(vote, _ -> BigInteger.ONE);
        boolean hasOtherWeights =
                !vote.shown().rules().oneMemberOneVote() && weights.update(vote, own -> own);
        if (hasOtherVoters || hasOtherWeights) {
            findings.note("This vote has other voters or weights than the votes before it.");
            findings.caveat("The voters or their weights changed during the meeting.");
        }
    }

    /** An amount for each voter, from the last vote that has not excluded the voter. */
    private static final class LastKnown {
        private final Map<UUID, BigInteger> amounts = new HashMap<>();
        private @Nullable Set<UUID> alwaysExcluded;

        /** Returns whether a known amount has changed. */
        boolean update(MeetingVote vote, UnaryOperator<BigInteger> amount) {
            Map<UUID, BigInteger> before = Map.copyOf(amounts);
            Set<UUID> excluded = new HashSet<>(vote.ids(Kind.ELECTORATE, "excluded"));
            amounts.keySet().retainAll(excluded);
            vote.own()
                    .forEach((id, own) -> {
                        if (own.signum() > 0) {
                            amounts.merge(
                                    vote.invitees().contains(id) ? INVITEES : id,
                                    amount.apply(own),
                                    BigInteger::add);
                        }
                    });
            if (alwaysExcluded == null) {
                alwaysExcluded = excluded;
                return false;
            }
            Map<UUID, BigInteger> comparable = new HashMap<>(amounts);
            comparable.keySet().removeAll(alwaysExcluded);
            alwaysExcluded.retainAll(excluded);
            return !comparable.equals(before);
        }
    }
}
