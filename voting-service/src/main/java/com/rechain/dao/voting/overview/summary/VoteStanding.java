package com.rechain.dao.voting.overview.summary;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.voting.counting.tally.TallyView;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The main figures of a running tally or of a certified result. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record VoteStanding(
        long ballots,
        @Schema(description = "The size of the electorate") long voters,
        TallyView.Bar quorum,
        @Schema(description = "The label of the option with the highest score, if there is one")
                @Nullable String leading,
        @Schema(
                        description =
                                "The labels of the options that won; empty until the result is certified")
                List<String> winners,
        @Schema(
                        description =
                                "Each option's part of the sum of all scores, in thousandths, for drawing. Empty if no option has a score")
                List<Integer> shares) {

    static VoteStanding ofTally(TallyView tally, long voters) {
        Integer leading = tally.leading();
        return new VoteStanding(
                tally.ballots(),
                voters,
                tally.quorum(),
                leading == null ? null : tally.scores().get(leading - 1).label(),
                List.of(),
                shares(tally.scores().stream().map(TallyView.Score::score)));
    }

    static VoteStanding ofResult(JsonNode result, List<String> choices) {
        JsonNode quorum = result.path("quorum");
        return new VoteStanding(
                result.path("cast").path("ballots").asLong(),
                result.path("eligible").path("voters").asLong(),
                new TallyView.Bar(
                        quorum.path("base").asText(),
                        quorum.path("comparison").asText(),
                        quorum.path("measured").asText(),
                        quorum.path("left").asText(),
                        quorum.path("right").asText(),
                        quorum.path("holds").asBoolean()),
                leading(result, choices),
                result.path("winners")
                        .valueStream()
                        .map(winner -> choices.get(winner.asInt() - 1))
                        .toList(),
                shares(scores(result)));
    }

    private static List<Integer> shares(Stream<String> decimals) {
        List<BigDecimal> scores = decimals.map(BigDecimal::new).toList();
        BigDecimal sum = scores.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return sum.signum() == 0
                ? List.of()
                : scores.stream()
                        .map(score ->
                                score.movePointRight(3)
                                        .divide(sum, 0, RoundingMode.HALF_UP)
                                        .intValue())
                        .toList();
    }

    private static @Nullable String leading(JsonNode result, List<String> choices) {
        List<BigDecimal> scores =
                scores(result)
                        .map(score -> new BigDecimal(score).stripTrailingZeros())
                        .collect(Collectors.toCollection(ArrayList::new));
        result.at("/eligible/withdrawn")
                .forEach(candidate -> scores.set(candidate.asInt() - 1, BigDecimal.ZERO));
        BigDecimal best = Collections.max(scores);
        return best.signum() == 0 || Collections.frequency(scores, best) > 1
                ? null
                : choices.get(scores.indexOf(best));
    }

    private static Stream<String> scores(JsonNode result) {
        return result.path("scores").valueStream().map(option -> option.path("score").asText());
    }
}
