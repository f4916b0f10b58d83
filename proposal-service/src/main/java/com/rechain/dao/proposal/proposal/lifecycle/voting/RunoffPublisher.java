package com.rechain.dao.proposal.proposal.lifecycle.voting;

import com.rechain.dao.platform.event.PoisonEventException;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.draft.VersionRepository;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Publishes the runoff after a tie. It does so in the transaction that records the tie, so a tie
 * has at most one runoff.
 */
@ApplicationScoped
public class RunoffPublisher {
    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final ProposalEvents events;
    private final Event<ProposalChanged> changes;

    RunoffPublisher(
            ProposalRepository proposals,
            VersionRepository versions,
            ProposalEvents events,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.versions = versions;
        this.events = events;
        this.changes = changes;
    }

    /**
     * Publishes the runoff of {@code tied}, if its frozen rules ask for one. The runoff has the
     * same terms as {@code tied}, even if the settings of the space have changed.
     *
     * @param options the numbers of the tied choices
     * @param elected how many seats it has filled
     */
    @Transactional(TxType.MANDATORY)
    public void publishIfRequired(Proposal tied, List<Integer> options, int elected, Instant now) {
        String frozen =
                Objects.requireNonNull(tied.wording().rules(), "The proposal has no frozen rules");
        if (!RunoffRules.isRequiredBy(Rules.parse(frozen).orElseThrow())) {
            return;
        }
        int choices = tied.wording().choices().size();
        if (options.size() < 2 || options.stream().anyMatch(o -> o < 1 || o > choices)) {
            throw new PoisonEventException("its tied options are not options of the proposal");
        }
        Proposal next = tied.runoff(Ids.next(), proposals.nextNumber(tied.spaceId()), options, now);
        proposals.persistAndFlush(next);
        Rules rules = RunoffRules.rules(frozen, elected);
        next.publish(
                rules,
                Objects.requireNonNull(tied.enactment().terms(), "The proposal has no terms"),
                now,
                now);
        proposals.index(next);
        versions.keep(next, next.authorId(), now);
        events.published(next);
        changes.fire(new ProposalChanged(next.id(), next.spaceId(), Transition.PUBLISHED));
    }
}
