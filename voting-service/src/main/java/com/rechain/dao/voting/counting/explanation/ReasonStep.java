package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.outcome.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A step in the explanation of a result: one reason for the outcome, as a sentence.
 *
 * @param options the options that the sentence names
 */
record ReasonStep(StepCode code, String text, List<Option> options) implements Step {
    /** These reasons take precedence over a draw by lot, which is then not mentioned. */
    private static final Set<DecidedBy> BEFORE_A_DRAW =
            EnumSet.of(DecidedBy.SURVEY, DecidedBy.QUORUM, DecidedBy.OBJECTION, DecidedBy.VETO);

    static ReasonStep of(Ground ground, JsonNode result) {
        List<Option> options =
                ground.options().stream()
                        .map(choice -> new Option(choice, Option.label(result, choice)))
                        .toList();
        return switch (ground.rule()) {
            case WITHDRAWAL ->
                    of(StepCode.WITHDRAWN, "Withdrawn, and so not elected: %s.", options);
            case NO_VOTE -> of(StepCode.NO_VOTE, "No vote is for %s.", options);
            case DEFAULT_OPTION ->
                    of(
                            StepCode.DEFAULT_OPTION_NOT_BEATEN,
                            "Not ahead of the default option, which stands for none of the others: %s.",
                            options);
            case MAJORITY ->
                    of(
                            StepCode.MAJORITY_NOT_REACHED,
                            "The required majority is not reached by %s.",
                            options);
            case MINIMUM ->
                    of(
                            StepCode.MINIMUM_NOT_REACHED,
                            "The minimum weight in favour is not reached by %s.",
                            options);
            case SECOND_ROUND ->
                    of(
                            StepCode.SECOND_ROUND,
                            "The rules call for a second round among %s.",
                            options);
            case RUNOFF ->
                    of(
                            StepCode.TIE_RUNOFF,
                            "The tie rule calls for a second vote among %s.",
                            options);
            case TIE -> of(StepCode.TIE_STANDS, "The tie rule draws no lots among %s.", options);
        };
    }

    static List<ReasonStep> all(JsonNode result, List<Ground> grounds) {
        List<ReasonStep> reasons = new ArrayList<>();
        DecidedBy by = DecidedBy.of(result);
        boolean drawn = result.has("drawn");
        List<Option> tied = Option.all(result, result.path("tied"));
        if (drawn && !BEFORE_A_DRAW.contains(by)) {
            reasons.add(
                    of(
                            StepCode.DRAWN,
                            "The published seed draws %s among those that are level.",
                            drawn(result, tied)));
        }
        if (result.has("sealed")) {
            reasons.add(
                    of(
                            StepCode.SEALED,
                            "Too few have voted, so the secret ballots are never decrypted."));
        }
        boolean hasQuorum = by == DecidedBy.QUORUM && result.at("/quorum/holds").asBoolean();
        // With several winners, APPROVAL can mean any threshold; the grounds name which one.
        boolean isOtherThreshold =
                by == DecidedBy.APPROVAL
                        && !result.has("approval")
                        && !grounds.isEmpty()
                        && grounds.stream().noneMatch(one -> one.rule() == Ground.Rule.MAJORITY);
        if (by != DecidedBy.DRAW && !hasQuorum && !isOtherThreshold) {
            reasons.add(of(by, result, tied));
        }
        if (by == DecidedBy.SEATS && !tied.isEmpty() && !drawn) {
            reasons.add(
                    of(
                            StepCode.SEATS_OPEN,
                            "%s are level for the last of the seats, so none of them gets one.",
                            tied));
        }
        return reasons;
    }

    /** The option that was drawn, or all of them if there were several seats. */
    private static List<Option> drawn(JsonNode result, List<Option> tied) {
        Option first = Option.of(result, result.path("drawn"));
        List<Option> drawn = new ArrayList<>(List.of(first));
        Option.all(result, result.path("winners")).stream()
                .filter(winner -> !winner.equals(first) && tied.contains(winner))
                .forEach(drawn::add);
        return drawn;
    }

    private static ReasonStep of(DecidedBy by, JsonNode result, List<Option> tied) {
        Verdict outcome = Verdict.valueOf(result.path("outcome").asText());
        boolean success = outcome == Verdict.SUCCEEDED;
        List<Option> winners = Option.all(result, result.path("winners"));
        return switch (by) {
            case SURVEY -> of(StepCode.SURVEY, "A survey decides nothing.");
            case QUORUM -> of(StepCode.QUORUM_MISSED, "The quorum is not reached.");
            case OBJECTION -> of(StepCode.OBJECTION_REACHED, "Enough are against to stop it.");
            case NO_OBJECTION -> of(StepCode.OBJECTION_MISSED, "Too few are against to stop it.");
            case VETO -> of(StepCode.VETO_REACHED, "The veto is reached.");
            case TIE ->
                    outcome == Verdict.TIED
                            ? of(StepCode.LEVEL, "%s are level.", tied)
                            : of(
                                    StepCode.LEVEL_DEFEATED,
                                    "%s are level, which is a defeat by the rules of this vote.",
                                    tied);
            case DRAW ->
                    throw new IllegalArgumentException(
                            "a draw has its own step, which names the options that were drawn");
            case NO_SUPPORT ->
                    of(StepCode.NO_SUPPORT, "No weight is in favour, so nothing passes.");
            case APPROVAL ->
                    success
                            ? of(StepCode.APPROVAL_REACHED, "The share in favour is large enough.")
                            : of(StepCode.APPROVAL_MISSED, "The share in favour is too small.");
            case MINIMUM_APPROVAL ->
                    of(StepCode.MINIMUM_APPROVAL_MISSED, "Too little weight is in favour.");
            case DEFAULT_OPTION ->
                    of(
                            StepCode.DEFAULT_OPTION_AHEAD,
                            "The option that stands for none of the others is ahead.");
            case LEAD -> of(StepCode.AHEAD, "%s is ahead of all others.", winners);
            case SEATS -> of(StepCode.SEATS_WON, "The seats go to %s.", winners);
            case BUDGET ->
                    success
                            ? of(StepCode.BUDGET_GRANTED, "The budget goes to %s.", winners)
                            : of(
                                    StepCode.BUDGET_UNUSED,
                                    "No option that enough approve of fits the budget.");
        };
    }

    private static ReasonStep of(StepCode code, String text) {
        return new ReasonStep(code, text, List.of());
    }

    private static ReasonStep of(StepCode code, String form, List<Option> options) {
        return new ReasonStep(code, form.formatted(Option.labels(options)), options);
    }
}
