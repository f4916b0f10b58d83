package com.rechain.dao.tally.system;

import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.Seeds;
import com.rechain.dao.tally.rules.TieRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides ties by the rules of a vote: a tie stays open, is a defeat, or a published seed draws
 * lots.
 */
final class TieResolution {

    private TieResolution() {}

    /** Draws one of the tied options; empty if there is no tie, or the rules do not draw lots. */
    static Optional<Integer> draw(Rules rules, List<Integer> tiedOptions) {
        if (rules.ties() != TieRule.SEEDED_DRAW || tiedOptions.size() < 2) {
            return Optional.empty();
        }
        String seed = Objects.requireNonNull(rules.provisions().tieSeed());
        return Optional.of(Seeds.draw(seed, tiedOptions));
    }

    /** Draws tied options for {@code places} seats; empty if the rules do not draw lots. */
    static List<Integer> draw(Rules rules, List<Integer> tiedOptions, int places) {
        List<Integer> left = new ArrayList<>(tiedOptions);
        List<Integer> drawn = new ArrayList<>();
        while (drawn.size() < places && draw(rules, left).isPresent()) {
            int next = draw(rules, left).orElseThrow();
            drawn.add(next);
            left.remove(Integer.valueOf(next));
        }
        return drawn;
    }

    /** Whether the outcome says that it was a tie. */
    static boolean isLeftAsTie(Rules rules) {
        return switch (rules.ties()) {
            case STATUS_QUO, RUNOFF -> true;
            case DEFEAT, SEEDED_DRAW -> false;
        };
    }
}
