package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.Optional;

/** Where the voting weights of a space come from, and what that means for publishing a draft. */
public interface WeightSource {
    boolean appliesTo(PublishingFacts space);

    /** The error if the draft cannot be put to a vote with these weights; otherwise empty. */
    Optional<Problem> refusal(ProposalRow draft, PublishingFacts space);

    /** The weight that the author needs to publish a proposal. */
    default BigInteger requiredWeight(PublishingFacts space) {
        return space.settings().settings().proposing().leastWeight();
    }

    /** The name, in error messages, of the author's weight that counts toward the threshold. */
    String thresholdWeightName();

    /** Completes the rules of the draft, so that they can be frozen. */
    RulesOutcome completeRules(ProposalRow draft, PublishingFacts space);

    /** The decimals of weights in a vote with these complete rules. */
    default int decimals(Rules rules, PublishingFacts space) {
        return space.scale().decimals();
    }
}
