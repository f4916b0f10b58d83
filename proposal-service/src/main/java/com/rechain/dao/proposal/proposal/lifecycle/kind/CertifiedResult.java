package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.proposal.proposal.content.Runoff;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a certified result that say who has won, and whether a runoff follows. Options are
 * given by their numbers, from 1.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CertifiedResult(
        @Nullable List<Integer> tied,
        @Nullable List<Integer> winners,
        @Nullable Election election,
        @Nullable Cast cast) {

    public static final CertifiedResult MISSING = new CertifiedResult(null, null, null, null);

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Election(@Nullable List<Integer> secondRound) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Cast(@Nullable String ballots) {}

    /** Whether the vote is void for lack of ballots. An optimistic vote can pass without any. */
    public boolean decidesNothing(ProposalOutcome outcome) {
        return outcome != ProposalOutcome.SUCCEEDED && cast != null && "0".equals(cast.ballots());
    }

    public List<String> winnersAmong(List<String> choices) {
        return IntStream.range(0, choices.size())
                .filter(i -> winners != null && winners.contains(i + 1))
                .mapToObj(choices::get)
                .toList();
    }

    public Optional<Runoff> runoff(Rules rules, ProposalOutcome outcome) {
        int elected = winners == null ? 0 : winners.size();
        if (election != null && election.secondRound() != null) {
            return Optional.of(
                    new Runoff(rules, Runoff.Cause.NO_MAJORITY, election.secondRound(), elected));
        }
        List<Integer> tiedOptions = tied == null ? List.of() : tied;
        // An election can fill some seats, and have a tie for the last ones.
        boolean isTie =
                outcome == ProposalOutcome.TIED
                        || (outcome == ProposalOutcome.SUCCEEDED
                                && rules.isElection()
                                && !tiedOptions.isEmpty());
        return isTie && RunoffRules.isRequiredBy(rules)
                ? Optional.of(new Runoff(rules, Runoff.Cause.TIE, tiedOptions, elected))
                : Optional.empty();
    }
}
