package com.rechain.dao.notification.mail.result;

import com.rechain.dao.notification.client.VoteResult;
import com.rechain.dao.notification.client.VoteResult.Score;
import com.rechain.dao.notification.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.phrase.Language;
import com.rechain.dao.notification.phrase.Phrases;
import com.rechain.dao.platform.weight.WeightScale;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.text.ListFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What a mail says about one result, in one language. */
public final class ResultText {
    private static final int MAX_NAMES_IN_TITLE = 3;
    private static final int MAX_NAMES = 50;

    /** Beyond this, only winners get a line. */
    private static final int MAX_LINES = 10;

    private final VoteResult result;
    private final String decidedBy;
    private final WeightScale weights;
    private final WeightScale scores;
    private final Phrases phrases;
    private final Language language;
    private final Map<String, String> names;

    /**
     * @param names the values for the places {@code proposal} and {@code space}
     */
    public ResultText(
            ResultResponse response,
            Phrases phrases,
            Language language,
            Map<String, String> names) {
        this.result = response.result();
        this.decidedBy = response.decidedBy();
        this.weights = Objects.requireNonNullElse(response.weights(), WeightScale.PLAIN);
        this.scores = Objects.requireNonNullElse(response.scores(), WeightScale.PLAIN);
        this.phrases = phrases;
        this.language = language;
        this.names = names;
    }

    /** The outcome in a few words, with the winners if there were several options. */
    public String title() {
        return text(
                key() + ".title", Map.of("winners", labels(result.winners(), MAX_NAMES_IN_TITLE)));
    }

    /** What was decided and why, the turnout, and the caption of the scores. */
    public List<String> paragraphs() {
        List<String> paragraphs = new ArrayList<>();
        String why = "result.why." + result.outcome() + "." + decidedBy;
        paragraphs.add(
                text(key() + ".text", Map.of())
                        + (phrases.has(why) ? " " + text(why, Map.of()) : ""));
        if (hasWinners()) {
            paragraphs.add(
                    text(
                            decidedBy.equals("SEATS")
                                    ? "result.winners.stv"
                                    : bySystem("result.winners"),
                            Map.of("names", labels(result.winners(), MAX_NAMES))));
            if (decidedBy.equals("SEATS")
                    && result.tied().stream().noneMatch(result.winners()::contains)
                    && !result.tied().isEmpty()) {
                paragraphs.add(
                        text("result.tied", Map.of("names", labels(result.tied(), MAX_NAMES))));
            }
        } else if (!isForOrAgainst() && decidedBy.equals("TIE")) {
            paragraphs.add(text("result.tied", Map.of("names", labels(result.tied(), MAX_NAMES))));
        }
        paragraphs.add(turnout());
        if (result.sealed() != null) {
            paragraphs.add(text("result.sealed", Map.of()));
        }
        String represented = result.eligible().represented();
        if (represented != null && !represented.equals("0")) {
            paragraphs.add(text("result.represented", Map.of("count", number(represented))));
        }
        if (!ranked().isEmpty()) {
            paragraphs.add(text(bySystem("result.scores"), Map.of()));
        }
        return paragraphs;
    }

    /** The sides of a motion in their order; other options with the winners and the best first. */
    public List<ScoreLine> scores() {
        List<Score> ranked = ranked();
        int shown =
                Math.min(ranked.size(), Math.clamp(result.winners().size(), MAX_LINES, MAX_NAMES));
        List<ScoreLine> lines = new ArrayList<>();
        for (Score option : ranked.subList(0, shown)) {
            lines.add(
                    new ScoreLine(
                            label(option),
                            scores.withUnit(number(option.score(), scores)),
                            won(option)));
        }
        if (shown < ranked.size()) {
            lines.add(new ScoreLine(more(ranked.size() - shown), "", false));
        }
        return lines;
    }

    private List<Score> ranked() {
        if (result.cast().ballots().equals("0") || result.sealed() != null) {
            return List.of();
        }
        if (isForOrAgainst()) {
            return result.scores();
        }
        // An option that was eliminated in an earlier round has the score 0, whatever votes it had.
        boolean hasRounds = Set.of("ranked-choice", "stv").contains(result.system());
        return result.scores().stream()
                .filter(option -> !hasRounds || score(option).signum() > 0 || won(option))
                .sorted(Comparator.comparing(this::won).thenComparing(ResultText::score).reversed())
                .toList();
    }

    private String turnout() {
        VoteResult.Cast cast = result.cast();
        VoteResult.Eligible all = result.eligible();
        boolean weighted =
                !isOneEach(cast.weight(), cast.ballots()) || !isOneEach(all.weight(), all.voters());
        String withWeights =
                weights.unit() == null ? "result.turnout.weighted" : "result.turnout.unit";
        return text(
                weighted ? withWeights : "result.turnout",
                Map.of(
                        "ballots",
                        number(cast.ballots()),
                        "voters",
                        number(all.voters()),
                        "votes",
                        number(cast.weight(), weights),
                        "all",
                        weights.withUnit(number(all.weight(), weights))));
    }

    private boolean isOneEach(String weight, String people) {
        return new BigInteger(weight).equals(new BigInteger(people).multiply(weights.one()));
    }

    /** Options win or are not chosen; only motions are accepted or rejected. */
    private String key() {
        if (hasWinners()) {
            return "result.won";
        }
        return !isForOrAgainst() && result.outcome().equals("DEFEATED")
                ? "result.none"
                : "news.RESULT." + result.outcome();
    }

    private boolean isForOrAgainst() {
        return Set.of("basic", "optimistic").contains(result.system());
    }

    private boolean hasWinners() {
        return !isForOrAgainst() && result.outcome().equals("SUCCEEDED");
    }

    private boolean won(Score option) {
        return hasWinners() && result.winners().contains(option.choice());
    }

    private String bySystem(String key) {
        String special = key + "." + result.system();
        return phrases.has(special) ? special : key;
    }

    private String labels(List<Integer> options, int max) {
        List<String> labels =
                options.stream()
                        .limit(max)
                        .map(option -> label(result.scores().get(option - 1)))
                        .map(label -> Phrases.isolated(language, label))
                        .toList();
        if (options.size() > max) {
            return String.join(", ", labels) + " " + more(options.size() - max);
        }
        return labels.isEmpty()
                ? ""
                : ListFormat.getInstance(
                                language.locale(), ListFormat.Type.STANDARD, ListFormat.Style.FULL)
                        .format(labels);
    }

    /** The API names the sides of a motion in English. */
    private String label(Score option) {
        String side = "side." + option.label();
        return phrases.has(side) ? text(side, Map.of()) : option.label();
    }

    private String more(int count) {
        return text("more", Map.of("count", Integer.toString(count)));
    }

    private static BigDecimal score(Score option) {
        return new BigDecimal(option.score());
    }

    private String number(String value) {
        return number(value, WeightScale.PLAIN);
    }

    private String number(String value, WeightScale scale) {
        return language.number(scale.amount(new BigDecimal(value)), Math.max(2, scale.decimals()));
    }

    private String text(String key, Map<String, String> more) {
        Map<String, String> values = new HashMap<>(names);
        values.putAll(more);
        return phrases.text(language, key, values);
    }
}
