package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.ObjectReader;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Checks that rules fit their voting system, and that their parts fit together. */
final class RulesConsistency {

    /**
     * Systems whose scores are weight. Only for these does a share of the weight cast make sense.
     */
    private static final Set<SystemName> SCORED_BY_WEIGHT =
            EnumSet.of(
                    SystemName.SINGLE_CHOICE,
                    SystemName.APPROVAL,
                    SystemName.WEIGHTED,
                    SystemName.RANKED_CHOICE,
                    SystemName.BUDGET);

    /** Systems whose outcome can be certain before the end. */
    private static final Set<SystemName> CAN_END_EARLY =
            EnumSet.of(SystemName.BASIC, SystemName.OPTIMISTIC, SystemName.SINGLE_CHOICE);

    /** Systems in which options do not compete for one place. */
    private static final Set<SystemName> WITHOUT_ONE_WINNER =
            EnumSet.of(SystemName.BASIC, SystemName.OPTIMISTIC, SystemName.STV, SystemName.BUDGET);

    private final ObjectReader reader;
    private final SystemName system;
    private final boolean fillsSeats;

    RulesConsistency(ObjectReader reader, SystemName system, boolean fillsSeats) {
        this.reader = reader;
        this.fillsSeats = fillsSeats;
        this.system = system;
    }

    void check(
            Optional<QuorumRule> quorum,
            Optional<ApprovalRule> approval,
            Optional<ChangeOfVote> change,
            Provisions provisions) {
        if (system != SystemName.BASIC) {
            checkScores(approval);
            quorum.map(QuorumRule::base).ifPresent(this::checkBase);
        }
        checkDefaultOption(provisions);
        checkEnding(quorum, change, provisions);
    }

    private void checkScores(Optional<ApprovalRule> approval) {
        if (approval.isPresent() && !SCORED_BY_WEIGHT.contains(system)) {
            refuseApproval("approval");
        }
        if (reader.has("minimumApproval") && !SCORED_BY_WEIGHT.contains(system)) {
            refuseApproval("minimumApproval");
        }
        if (system != SystemName.OPTIMISTIC && !fillsSeats) {
            approval.map(ApprovalRule::base)
                    .filter(base -> base == ApprovalBase.FOR_AGAINST)
                    .ifPresent(base -> refuseBase("approval.base", base, "CAST or ELIGIBLE"));
        }
        if (reader.has("veto")) {
            reader.fault(
                    "veto",
                    "veto-of-system",
                    "Only the voting system basic can have a veto. Leave this field out.");
        }
    }

    private void checkBase(QuorumBase base) {
        if (system == SystemName.OPTIMISTIC) {
            if (base != QuorumBase.AGAINST) {
                reader.fault(
                        "quorum.base",
                        "base-of-system",
                        "The quorum of an optimistic vote counts the weight against. Use AGAINST.");
            }
        } else if (base != QuorumBase.CAST
                && base != QuorumBase.TURNOUT
                && base != QuorumBase.PRESENT
                && base != QuorumBase.PRESENT_WEIGHT
                && base != QuorumBase.PRESENT_OR_REPRESENTED) {
            refuseBase("quorum.base", base, "CAST, TURNOUT or PRESENT_OR_REPRESENTED");
        }
    }

    private void checkDefaultOption(Provisions provisions) {
        DefaultOption option = provisions.defaultOption();
        if (option != null && WITHOUT_ONE_WINNER.contains(system)) {
            reader.fault(
                    "defaultOption",
                    "default-of-system",
                    "A default option needs a voting system in which one of several options wins. Leave this field out.");
        } else if (option != null && option.isHurdle() && system != SystemName.SCHULZE) {
            reader.fault(
                    "defaultOption",
                    "hurdle-of-system",
                    "Only the voting system schulze can have a quorum or majorities here. Leave both out.");
        }
    }

    private void checkEnding(
            Optional<QuorumRule> quorum, Optional<ChangeOfVote> change, Provisions provisions) {
        EndingRule ending = provisions.ending();
        if (ending.extensionSeconds() > 0
                && quorum.filter(rule -> rule.base() == QuorumBase.AGAINST).isPresent()) {
            reader.fault(
                    "ending.extensionSeconds",
                    "extension-of-objection",
                    "A vote is extended when a late ballot reaches the quorum. This does not work with the quorum base AGAINST.");
        }
        if (ending.superQuorum() != null && system != SystemName.BASIC) {
            reader.fault(
                    "ending.superQuorum",
                    "super-quorum-of-system",
                    "Only the voting system basic can have a super-quorum. Leave this field out.");
        }
        if (ending.early() && !CAN_END_EARLY.contains(system)) {
            reader.fault(
                    "ending.early",
                    "early-end-of-system",
                    "The outcome of %s is known only at the end, so the vote cannot end early. Use false."
                            .formatted(system.code()));
        }
        if (ending.mayEndEarly() && provisions.survey()) {
            reader.fault(
                    "ending",
                    "early-end-of-survey",
                    "A survey cannot end early, because it has no outcome. Leave out early and superQuorum.");
        }
        if (ending.mayEndEarly() && !change.equals(Optional.of(ChangeOfVote.NONE))) {
            reader.fault(
                    "ending",
                    "early-end-needs-final-votes",
                    "A vote can end early only if ballots cannot be changed. Use changeOfVote NONE, or leave out early and superQuorum.");
        }
        if (ending.early() && provisions.delegation().depth() > 0) {
            reader.fault(
                    "ending.early",
                    "early-end-needs-own-votes",
                    "A vote can end early only without delegation. Use delegation.depth \"0\", or leave out early.");
        }
    }

    private void refuseApproval(String field) {
        reader.fault(
                field,
                "approval-of-system",
                "The scores of %s are not weights, so they cannot be compared with this threshold. Leave this field out."
                        .formatted(system.code()));
    }

    private void refuseBase(String place, Enum<?> base, String expected) {
        reader.fault(
                place,
                "base-of-system",
                "%s needs options for and against, which this voting system does not have. Use %s."
                        .formatted(base.name(), expected));
    }
}
