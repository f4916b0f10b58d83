package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.proposal.proposal.content.Runoff;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The fields of a certified result that say whether a runoff follows. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CertifiedResult(
        @Nullable List<Integer> tied,
        @Nullable List<Integer> winners,
        @Nullable Election election) {

    public static final CertifiedResult MISSING = new CertifiedResult(null, null, null);

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Election(@Nullable List<Integer> secondRound) {}

    Optional<Runoff> runoff(Rules rules, ProposalOutcome outcome) {
        int elected = winners == null ? 0 : winners.size();
        if (election != null && election.secondRound() != null) {
            return Optional.of(
                    new Runoff(rules, Runoff.Cause.NO_MAJORITY, election.secondRound(), elected));
        }
        List<Integer> level = tied == null ? List.of() : tied;
        // An election can fill some seats, and have a tie for the last ones.
        boolean isTie =
                outcome == ProposalOutcome.TIED
                        || (outcome == ProposalOutcome.SUCCEEDED
                                && rules.isElection()
                                && !level.isEmpty());
        return isTie && RunoffRules.isRequiredBy(rules)
                ? Optional.of(new Runoff(rules, Runoff.Cause.TIE, level, elected))
                : Optional.empty();
    }
}
