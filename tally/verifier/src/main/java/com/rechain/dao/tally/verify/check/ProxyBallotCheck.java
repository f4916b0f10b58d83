package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.ChangeOfVote;
import com.rechain.dao.tally.verify.check.ProxyBallotLabels.Label;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Checks the ballots that proxy holders cast for the members they represent ("givers"). The proxy
 * holder must have the giver's whole weight, and must have voted before the giver did. A "label" is
 * the log record that names a ballot's voter.
 */
final class ProxyBallotCheck {
    private final ShownVote vote;
    private final ElectorateCheck electorate;
    private final Map<UUID, List<Label>> labels;
    private final Findings findings;

    /** The weight for which each holder has cast separate ballots. */
    private final Map<UUID, BigInteger> separatelyCastWeight = new HashMap<>();

    private final Map<UUID, UUID> castBy = new HashMap<>();

    ProxyBallotCheck(
            ShownVote vote,
            ElectorateCheck electorate,
            ProxyBallotLabels labels,
            Findings findings) {
        this.vote = vote;
        this.electorate = electorate;
        this.labels = labels.byGiver();
        this.findings = findings;
    }

    /** Checks the labels against the delegations. Call it before {@link #add}. */
    void checkLabels(RecordCheck records) {
        if (labels.isEmpty()) {
            return;
        }
        boolean isAllowed =
                !records.field(Kind.PUBLISHED, "meetingId").isMissingNode()
                        && !vote.rules().isSecret();
        Map<UUID, Flow> whole = new HashMap<>();
        for (Flow flow : electorate.flows()) {
            if (flow.path().size() == 1
                    && electorate
                            .frozenWeight(flow.ownerId())
                            .filter(flow.amount()::equals)
                            .isPresent()) {
                whole.put(flow.ownerId(), flow);
            }
        }
        labels.forEach((giverId, cast) -> {
            Flow flow = whole.get(giverId);
            findings.require(
                    isAllowed
                            && flow != null
                            && cast.stream()
                                    .allMatch(label -> label.holderId().equals(flow.targetId())),
                    "Someone has cast the ballot of %s without holding that whole proxy in an open vote of a meeting.",
                    giverId);
            // Revisions are unique, so the proxy holder's n ballots came first if no revision
            // exceeds n.
            findings.require(
                    cast.stream().allMatch(label -> label.revision() <= cast.size()),
                    "A proxy holder has replaced the own ballot of %s.",
                    giverId);
            findings.require(
                    cast.size() == 1 || !isFinal(),
                    "A proxy holder has changed the vote of %s, which the rules forbid.",
                    giverId);
            if (flow != null) {
                separatelyCastWeight.merge(flow.targetId(), flow.amount(), BigInteger::add);
            }
        });
    }

    /** Checks and records the receipt of a counted ballot. */
    void add(CastReceipt receipt) {
        RecordedBallot ballot = receipt.ballot();
        UUID voterId = ballot.voterId();
        List<Label> cast = labels.getOrDefault(voterId, List.of());
        UUID holderId = ballot.revision() <= cast.size() ? cast.getFirst().holderId() : null;
        findings.require(
                Objects.equals(holderId, receipt.holderId()),
                "The receipt of %s and the log disagree on who has cast the ballot.",
                voterId);
        if (holderId != null) {
            castBy.put(voterId, holderId);
        }
        BigInteger apart = separatelyCastWeight.get(voterId);
        findings.require(
                apart == null
                        || !isFinal()
                        || electorate
                                .frozenWeight(voterId)
                                .filter(frozen -> ballot.weight().add(apart).compareTo(frozen) <= 0)
                                .isPresent(),
                "%s has cast the weight of a giver twice, though the rules allow no change.",
                voterId);
    }

    /** Whether a ballot is the first that its sender has cast for this voter. */
    boolean isFirst(RecordedBallot ballot) {
        return ballot.revision() == 1
                || ballot.revision() == labels.getOrDefault(ballot.voterId(), List.of()).size() + 1;
    }

    /** Maps each giver to the proxy holder who cast the giver's counted ballot. */
    Map<UUID, UUID> castBy() {
        return Collections.unmodifiableMap(castBy);
    }

    /** Counts ballots cast by proxy holders as proxy ballots, and their givers as represented. */
    Eligibility addTo(Eligibility eligible) {
        if (castBy.isEmpty()) {
            return eligible;
        }
        findings.note(
                "%,d ballots were cast by proxy holders for members whom they represent.",
                castBy.size());
        return eligible.withProxyBallots(eligible.proxyBallots() + castBy.size())
                .withRepresented(
                        vote.rules().countsRepresented()
                                ? eligible.represented() + castBy.size()
                                : 0);
    }

    private boolean isFinal() {
        return vote.rules().changeOfVote() == ChangeOfVote.NONE;
    }
}
