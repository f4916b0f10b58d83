package com.rechain.dao.tally.power;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A proposal's id and labels, which select the delegations that apply to it. For each delegator,
 * only those of the narrowest scope apply: proposal before topic before space before everything, as
 * in {@code LiquidFeedback} and Snapshot's overriding strategy. Among several topics, the
 * proposal's first matching label wins.
 *
 * @param proposalId null for any proposal with these labels
 */
public record Occasion(@Nullable UUID proposalId, List<String> labels) {

    public Occasion {
        labels = List.copyOf(labels);
    }

    /** The scopes that include the proposal, the narrowest first. */
    public List<Scope> scopes() {
        List<Scope> scopes = new ArrayList<>();
        if (proposalId != null) {
            scopes.add(new Scope.Proposal(proposalId));
        }
        labels.forEach(label -> scopes.add(new Scope.Topic(label)));
        scopes.add(new Scope.Space());
        scopes.add(new Scope.Everywhere());
        return scopes;
    }

    /** The delegations that apply, by delegator, each list in the order of the delegates. */
    public Map<UUID, List<Delegation>> inForce(Collection<Delegation> given) {
        List<Scope> scopes = scopes();
        Map<UUID, List<Delegation>> winning = new HashMap<>();
        for (Delegation delegation : given) {
            int rank = scopes.indexOf(delegation.scope());
            if (rank < 0) {
                continue;
            }
            List<Delegation> best =
                    winning.computeIfAbsent(delegation.delegatorId(), _ -> new ArrayList<>());
            int bestRank = best.isEmpty() ? rank : scopes.indexOf(best.getFirst().scope());
            if (rank < bestRank) {
                best.clear();
            }
            if (rank <= bestRank) {
                best.add(delegation);
            }
        }
        winning.values().forEach(Occasion::sortAndValidate);
        return winning;
    }

    private static void sortAndValidate(List<Delegation> delegations) {
        delegations.sort(Comparator.comparing(edge -> edge.delegateId().toString()));
        int sum = delegations.stream().mapToInt(Delegation::basisPoints).sum();
        if (sum > Delegation.WHOLE) {
            throw new IllegalArgumentException(
                    "a member delegates more than the whole weight, in basis points: " + sum);
        }
    }
}
