package com.rechain.dao.notification.mail.voteresult;

import com.rechain.dao.notification.facts.client.VoteResult;
import com.rechain.dao.notification.facts.client.VoteResult.Score;
import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.platform.domain.weight.WeightScale;
import java.math.BigDecimal;
import java.text.ListFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the text that describes a vote's result in a mail or chat message, in one language. */
public final class ResultText {
    private static final int MAX_NAMES_IN_TITLE = 3;
    private static final int MAX_NAMES_IN_LEAD = 7;
    private static final int MAX_NAMES = 50;

    /** With more options than this, only winners get a line. */
    private static final int MAX_LINES = 10;

    private final VoteResult result;
    private final String decidedBy;
    private final List<VoteResult.EmptySeats> emptySeats;
    private final List<VoteResult.Ground> grounds;
    private final ResultFigures figures;
    private final WeightScale scores;
    private final Phrases phrases;
    private final Language language;
    private final Map<String, String> names;

    /**
     * @param names the values for the placeholders {@code proposal} and {@code space}
     */
    public ResultText(
            ResultResponse response,
            Phrases phrases,
            Language language,
            Map<String, String> names) {
        this.result = response.result();
        this.decidedBy = response.decidedBy();
        this.emptySeats = Objects.requireNonNullElse(response.emptySeats(), List.of());
        this.grounds = Objects.requireNonNullElse(response.grounds(), List.of());
        this.figures =
                new ResultFigures(
                        result,
                        Objects.requireNonNullElse(response.weights(), WeightScale.PLAIN),
                        phrases,
                        language);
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

    /** The decision, its reason, and whether a second round follows. */
    public List<String> lead() {
        List<String> lines = new ArrayList<>();
        if (hasWinners()) {
            addNames(
                    lines,
                    isElection() ? "result.elected" : bySystem("result.winners"),
                    result.winners());
        } else {
            lines.add(text(key() + ".text", Map.of()));
        }
        String why = "result.why." + result.outcome() + "." + decidedBy;
        List<VoteResult.Ground> missed = missedThresholds();
        if (missed.stream().anyMatch(ground -> !ground.rule().equals("MAJORITY"))) {
            missed.forEach(
                    ground -> addNames(lines, "result.missed." + ground.rule(), ground.options()));
        } else if (phrases.has(why) && !hasNoBallots()) {
            lines.add(text(why, Map.of()));
        }
        VoteResult.Election election = result.election();
        addNames(lines, "result.second-round", election == null ? null : election.secondRound());
        return lines;
    }

    /**
     * For an election or a budget, {@code decidedBy} is APPROVAL whichever threshold was missed.
     */
    private List<VoteResult.Ground> missedThresholds() {
        return result.outcome().equals("DEFEATED") && decidedBy.equals("APPROVAL")
                ? grounds.stream()
                        .filter(ground -> phrases.has("result.missed." + ground.rule()))
                        .toList()
                : List.of();
    }

    /** Empty seats, ties, withdrawals, the majority, the turnout, and the caption of the scores. */
    public List<String> details() {
        List<String> lines = new ArrayList<>();
        for (VoteResult.EmptySeats empty : emptySeats) {
            String key = "result.empty." + empty.reason();
            if (phrases.has(key)) {
                lines.add(text(key, Map.of("seats", Integer.toString(empty.seats()))));
            }
        }
        if (hasOpenTie()) {
            addNames(lines, "result.tied", result.tied());
        }
        addNames(lines, "result.withdrawn", result.eligible().withdrawn());
        figures.majority().ifPresent(lines::add);
        lines.addAll(figures.turnout());
        if (result.sealed() != null) {
            lines.add(text("result.sealed", Map.of()));
        }
        if (!ranked().isEmpty()) {
            lines.add(text(bySystem("result.scores"), Map.of()));
        }
        return lines;
    }

    private void addNames(List<String> lines, String key, @Nullable List<Integer> options) {
        if (options != null && !options.isEmpty()) {
            lines.add(text(key, Map.of("names", labels(options, MAX_NAMES_IN_LEAD))));
        }
    }

    private boolean hasOpenTie() {
        return !isForOrAgainst()
                && Set.of("TIE", "SEATS").contains(decidedBy)
                && result.tied().stream().noneMatch(result.winners()::contains);
    }

    /** The score lines: a motion's sides in order, or else winners first, then by score. */
    public List<ScoreLine> scores() {
        List<Score> ranked = ranked();
        int shown =
                Math.min(ranked.size(), Math.clamp(result.winners().size(), MAX_LINES, MAX_NAMES));
        List<ScoreLine> lines = new ArrayList<>();
        for (Score option : ranked.subList(0, shown)) {
            lines.add(
                    new ScoreLine(
                            label(option), figures.number(option.score(), scores), won(option)));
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

    private boolean hasNoBallots() {
        return result.cast().ballots().equals("0")
                && Set.of("DEFEATED", "TIED").contains(result.outcome());
    }

    /** The phrase key of the outcome. Options win or lose; motions are accepted or rejected. */
    private String key() {
        if (hasNoBallots()) {
            return "result.no-ballots";
        }
        if (hasWinners()) {
            return "result.won";
        }
        if (isForOrAgainst() || !result.outcome().equals("DEFEATED")) {
            return "news.RESULT." + result.outcome();
        }
        return isElection() ? "result.unelected" : "result.none";
    }

    private boolean isElection() {
        return result.election() != null || result.system().equals("stv");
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

    /** Translates the sides of a motion, which the API names in English. */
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

    private String text(String key, Map<String, String> more) {
        Map<String, String> values = new HashMap<>(names);
        values.putAll(more);
        return phrases.text(language, key, values);
    }
}
