package com.rechain.dao.voting.box.ballot;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.voting.box.Box;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a choice in the words of its proposal, such as "For" or "Slate > Copper = Reed". */
public final class ChoiceText {
    private ChoiceText() {}

    /**
     * The words of a stored choice. Approved options are separated by a semicolon. In a ranking,
     * {@code >} is between ranks and {@code =} within a rank; a dash is a skipped rank.
     */
    public static String of(Box box, String stored) {
        if (box.rules().isSecret() || Box.isInUrn(stored)) {
            return "secret";
        }
        List<String> names = box.choices();
        return switch (box.parseChoice(stored)) {
            case Choice.Option(int option) -> name(names, option);
            case Choice.Approved(var options) -> join(names, options, "; ");
            case Choice.Points(var points) ->
                    points.entrySet().stream()
                            .map(given -> name(names, given.getKey()) + ": " + given.getValue())
                            .collect(Collectors.joining("; "));
            case Choice.Ranking(var ranks) ->
                    ranks.stream()
                            .map(rank -> rank.isEmpty() ? "–" : join(names, rank, " = "))
                            .collect(Collectors.joining(" > "));
        };
    }

    private static String join(List<String> names, Collection<Integer> options, String separator) {
        return options.stream()
                .map(option -> name(names, option))
                .collect(Collectors.joining(separator));
    }

    private static String name(List<String> names, int option) {
        return option <= names.size() ? names.get(option - 1) : Integer.toString(option);
    }
}
