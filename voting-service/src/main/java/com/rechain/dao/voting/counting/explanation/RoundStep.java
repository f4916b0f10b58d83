package com.rechain.dao.voting.counting.explanation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.rules.Method.TieBreak;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A step in the explanation of a ranked vote: a round in which options win or are eliminated.
 *
 * @param round its number, from 1
 * @param standing the options that are still in the race, with their weight
 * @param continuing the weight of all ballots that still count; the next four are the weight of
 *     those that no longer count, by reason
 * @param elected the options that win in this round
 * @param transfer the part of a winner's ballots that goes on to other options
 * @param eliminated the options that are eliminated after this round
 * @param tieBreak the rule that decided between options with equal weight
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
record RoundStep(
        int round,
        List<Standing> standing,
        String continuing,
        String exhausted,
        String overvoted,
        String repeated,
        String skipped,
        List<Option> elected,
        @Nullable Transfer transfer,
        List<Option> eliminated,
        @Nullable TieBreak tieBreak)
        implements Step {

    /** An option with its weight in a round. */
    record Standing(int choice, String label, String weight) {}

    /** The share of each ballot of a winner that goes on to the next option. */
    record Transfer(int choice, String label, String share) {}

    static List<RoundStep> all(JsonNode result) {
        return IntStream.rangeClosed(1, result.path("rounds").size())
                .mapToObj(number -> of(result, number))
                .toList();
    }

    private static RoundStep of(JsonNode result, int number) {
        JsonNode round = result.path("rounds").path(number - 1);
        JsonNode inactive = round.path("inactive");
        return new RoundStep(
                number,
                standing(result, round.path("standing")),
                round.path("continuing").asText(),
                inactive.path("exhausted").asText(),
                inactive.path("overvoted").asText(),
                inactive.path("repeated").asText(),
                inactive.path("skipped").asText(),
                Option.all(result, round.path("elected")),
                transfer(result, round.path("transfer")),
                Option.all(result, round.path("eliminated")),
                TieBreaks.inRound(result.path("rounds"), number - 1));
    }

    private static List<Standing> standing(JsonNode result, JsonNode standing) {
        return standing.valueStream()
                .map(one -> {
                    int choice = one.path("choice").asInt();
                    return new Standing(
                            choice, Option.label(result, choice), one.path("weight").asText());
                })
                .toList();
    }

    private static @Nullable Transfer transfer(JsonNode result, JsonNode transfer) {
        if (transfer.isMissingNode()) {
            return null;
        }
        int choice = transfer.path("choice").asInt();
        return new Transfer(choice, Option.label(result, choice), transfer.path("share").asText());
    }

    @Override
    public StepCode code() {
        return StepCode.ROUND;
    }

    @Override
    public String text() {
        return "Round %d: %s; %s count, no longer counting: %s exhausted, %s overvoted, %s repeated, %s skipped. %s"
                .formatted(
                        round,
                        standing.stream()
                                .map(option -> option.label() + " " + option.weight())
                                .collect(Collectors.joining(", ")),
                        continuing,
                        exhausted,
                        overvoted,
                        repeated,
                        skipped,
                        end());
    }

    private String end() {
        String picked = tieBreak == null ? "" : ", " + TieBreaks.by(tieBreak);
        List<String> parts = new ArrayList<>();
        if (!elected.isEmpty()) {
            parts.add("%s wins.".formatted(Option.labels(elected)));
        }
        if (transfer != null) {
            parts.add(
                    "Of each ballot of %s %s is handed on%s."
                            .formatted(transfer.label(), transfer.share(), picked));
        }
        if (!eliminated.isEmpty()) {
            parts.add("%s leaves%s.".formatted(Option.labels(eliminated), picked));
        }
        return parts.isEmpty() ? "Nothing tells them apart." : String.join(" ", parts);
    }
}
