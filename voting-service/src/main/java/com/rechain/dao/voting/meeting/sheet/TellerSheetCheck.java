package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.power.Carried;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.paper.Sheet;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Validates a sheet, the tellers' record of paper ballots. It has either a choice for each voter,
 * or only totals (an urn). Pure: it does not read the database.
 *
 * @param flows the delegated weight, with its paths
 * @param voted the voters with a ballot of their own
 * @param admitted the voters whose paper ballot can count: those checked in, or all in a postal
 *     vote
 */
record TellerSheetCheck(
        Box box,
        Map<UUID, BigInteger> ownWeights,
        Collection<Flow> flows,
        Set<UUID> voted,
        Set<UUID> admitted) {

    /**
     * The final weight of each row that counts. A voter's own ballot overrides their row, and a row
     * takes its voter's weight back from a proxy holder.
     */
    Map<UUID, BigInteger> weights(List<Sheet.Line> lines) {
        Set<UUID> all = new HashSet<>(voted);
        lines.forEach(line -> all.add(line.voterId()));
        Map<UUID, BigInteger> carried = new HashMap<>(Carried.by(ownWeights, flows, all));
        carried.entrySet()
                .removeIf(one -> voted.contains(one.getKey()) || one.getValue().signum() == 0);
        return carried;
    }

    static BigInteger sum(Map<UUID, BigInteger> weights) {
        return weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Builds a row with a canonical choice. Adds a fault to {@code errors} under {@code place}. */
    static Sheet.Line line(
            Box box,
            UUID voterId,
            @Nullable JsonNode choice,
            String place,
            List<FieldError> errors) {
        if (choice == null || choice.isNull()) {
            return new Sheet.Line(voterId, null);
        }
        return switch (box.check(choice)) {
            case BallotCheck.Valid(var valid) -> new Sheet.Line(voterId, valid.canonical());
            case BallotCheck.Invalid(Fault broken) -> {
                errors.add(new FieldError(place + ".choice", broken.rule(), broken.message()));
                yield new Sheet.Line(voterId, null);
            }
        };
    }

    /** The errors of a draft. It may be empty, and in a secret vote it may lack its totals. */
    List<FieldError> draftErrors(List<Sheet.Line> lines, @Nullable Urn urn) {
        if (lines.size() > Sheet.MAX_ROWS) {
            return List.of(tooManyRows("rows"));
        }
        boolean isUrn = urn != null || box.rules().isSecret();
        List<FieldError> errors = new ArrayList<>();
        Set<UUID> seen = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            Sheet.Line line = lines.get(i);
            voterError("rows[" + i + "].voterId", line.voterId(), seen, isUrn)
                    .ifPresent(errors::add);
            choiceError("rows[" + i + "].choice", line, isUrn).ifPresent(errors::add);
        }
        return errors.isEmpty() && urn != null ? totalsErrors(urn, lines) : errors;
    }

    /** The errors of a sheet that is handed over or confirmed. */
    List<FieldError> completeErrors(List<Sheet.Line> lines, @Nullable Urn urn) {
        if (lines.isEmpty()) {
            return List.of(
                    new FieldError(
                            "rows",
                            "rows-missing",
                            "The sheet has no rows. If there is no paper, waive it."));
        }
        return urn == null && box.rules().isSecret()
                ? List.of(
                        new FieldError(
                                "urn",
                                "urn-needed",
                                "The sheet of a secret vote needs a total for each option."))
                : draftErrors(lines, urn);
    }

    static FieldError tooManyRows(String field) {
        return new FieldError(
                field, "too-many-rows", "A sheet has at most " + Sheet.MAX_ROWS + " rows.");
    }

    static FieldError notInElectorate(String field) {
        return new FieldError(field, "electorate", "This member has no vote on this item.");
    }

    private Optional<FieldError> voterError(
            String field, UUID voterId, Set<UUID> seen, boolean isUrn) {
        if (!seen.add(voterId)) {
            return error(field, "twice", "This member is on the sheet twice.");
        }
        if (!ownWeights.containsKey(voterId)) {
            return Optional.of(notInElectorate(field));
        }
        if (voted.contains(voterId)) {
            return isUrn
                    ? error(
                            field,
                            "own-ballot",
                            "This member has cast a ballot, and cannot also take part in the urn.")
                    : Optional.empty();
        }
        return admitted.contains(voterId)
                ? Optional.empty()
                : error(field, "presence", "This member was not checked in during the vote.");
    }

    private static Optional<FieldError> choiceError(String field, Sheet.Line line, boolean isUrn) {
        if (isUrn == (line.choice() == null)) {
            return Optional.empty();
        }
        return isUrn
                ? error(
                        field,
                        "urn-choice",
                        "A secret vote, or a sheet with totals, has no choices by name.")
                : error(field, "required", "Send a choice, or totals for the whole sheet.");
    }

    private List<FieldError> totalsErrors(Urn urn, List<Sheet.Line> lines) {
        if (!Urn.isPossible(box.rules())) {
            return List.of(
                    new FieldError(
                            "urn",
                            "urn-impossible",
                            "Totals cannot decide this vote. Enter each ballot."));
        }
        return urn.faults(box.rules(), box.choices().size(), sum(weights(lines))).stream()
                .map(fault -> new FieldError("urn." + fault.place(), fault.rule(), fault.message()))
                .toList();
    }

    private static Optional<FieldError> error(String field, String rule, String message) {
        return Optional.of(new FieldError(field, rule, message));
    }
}
