package com.rechain.dao.proposal.proposal.lifecycle.kind;

import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.proposal.proposal.ProposalRow;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/**
 * Chooses the kind of a vote and the source of its weights. The default implementations match every
 * vote and have the lowest priority, so they are tried last.
 */
@ApplicationScoped
public class VoteKinds {
    private final List<VoteKind> kinds;
    private final List<WeightSource> sources;

    VoteKinds(@All List<VoteKind> kinds, @All List<WeightSource> sources) {
        this.kinds = kinds;
        this.sources = sources;
    }

    public VoteKind of(ProposalRow vote) {
        return kinds.stream().filter(kind -> kind.appliesTo(vote)).findFirst().orElseThrow();
    }

    public WeightSource weightsOf(PublishingFacts space) {
        return sources.stream().filter(source -> source.appliesTo(space)).findFirst().orElseThrow();
    }
}
