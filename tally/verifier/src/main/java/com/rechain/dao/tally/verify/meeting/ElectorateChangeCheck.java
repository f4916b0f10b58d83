package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Statements;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Adds a remark to a vote whose voters or weights differ from the meeting's earlier votes. */
final class ElectorateChangeCheck {

    /** Invitees get new ids in each vote, so their amounts are summed under this id. */
    private static final UUID INVITEES = new UUID(0, 0);

    private final LastKnown headCounts = new LastKnown();
    private final LastKnown weights = new LastKnown();

    private final List<MeetingVote> earlierWeightedVotes = new ArrayList<>();
    private @Nullable String previousRegisterHash;
    private boolean hasHiddenWeights;

    void check(MeetingVote vote, Statements statements) {
        String logged = vote.records().field(Kind.ELECTORATE, "registerHash").textValue();
        boolean isComparable = previousRegisterHash != null && logged != null;
        boolean isSame = isComparable && Objects.equals(previousRegisterHash, logged);
        boolean countsHeads = vote.shown().rules().oneMemberOneVote();
        boolean hidesWeight = !countsHeads && contradictsExcludedWeights(vote);
        boolean hasOtherVoters = headCounts.update(vote, _ -> BigInteger.ONE, isSame);
        boolean hasOtherWeights = !countsHeads && weights.update(vote, own -> own, isSame);
        if (hasOtherVoters || hasOtherWeights || hidesWeight || isComparable != isSame) {
            statements.add(vote.shown().id(), Remark.REGISTER);
        }
        if (!isComparable && hasHiddenWeights && !countsHeads) {
            statements.add(vote.shown().id(), Remark.UNLOGGED_REGISTER);
        }
        hasHiddenWeights = countsHeads || !vote.ids(Kind.ELECTORATE, "excluded").isEmpty();
        previousRegisterHash = logged;
    }

    /** Whether this vote and an earlier one disagree about the weight of excluded members. */
    private boolean contradictsExcludedWeights(MeetingVote vote) {
        boolean contradicts =
                earlierWeightedVotes.stream()
                        .anyMatch(before ->
                                compare(before, vote) > 0
                                        || compare(vote, before) > 0
                                        || (compare(vote, before) < 0
                                                && Collections.disjoint(
                                                        excluded(vote), excluded(before))));
        if (contradicts) {
            earlierWeightedVotes.clear();
        }
        earlierWeightedVotes.add(vote);
        return contradicts;
    }

    /**
     * Compares the weight of the members that {@code excluding} excludes: as {@code one} has it,
     * with the total that {@code excluding} logged. Returns 0 if none was logged.
     */
    private static int compare(MeetingVote one, MeetingVote excluding) {
        JsonNode logged = excluding.records().field(Kind.ELECTORATE, "excludedWeight");
        return logged.isMissingNode()
                ? 0
                : new VoteMemberGroups(one)
                        .weigh(excluded(excluding))
                        .weight()
                        .compareTo(new BigInteger(logged.asText()));
    }

    private static Set<UUID> excluded(MeetingVote vote) {
        return Set.copyOf(vote.ids(Kind.ELECTORATE, "excluded"));
    }

    /** Each voter's weight or head count, from the last vote that did not exclude the voter. */
    private static final class LastKnown {
        private final Map<UUID, BigInteger> amounts = new HashMap<>();
        private @Nullable Set<UUID> alwaysExcluded;

        /**
         * Stores this vote's amounts, and returns whether a known one has changed.
         *
         * @param isSameRegister whether the member list's hash is unchanged, so that new voters can
         *     only be invitees who have accepted
         */
        boolean update(MeetingVote vote, UnaryOperator<BigInteger> amount, boolean isSameRegister) {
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
                alwaysExcluded = new HashSet<>(excluded);
                return false;
            }
            Map<UUID, BigInteger> comparable = new HashMap<>(amounts);
            comparable.keySet().removeAll(alwaysExcluded);
            alwaysExcluded.retainAll(excluded);
            for (UUID id : isSameRegister ? Set.copyOf(comparable.keySet()) : Set.<UUID>of()) {
                if (!before.containsKey(id)) {
                    comparable.merge(INVITEES, comparable.remove(id), BigInteger::add);
                }
            }
            // An invitee who accepts and is then excluded lowers the invitees' sum by an unknown
            // amount.
            excluded.removeAll(before.keySet());
            BigInteger invited = before.get(INVITEES);
            if (isSameRegister && invited != null && !excluded.isEmpty()) {
                alwaysExcluded.addAll(excluded);
                comparable.merge(INVITEES, invited, BigInteger::max);
            }
            return !comparable.equals(before);
        }
    }
}
