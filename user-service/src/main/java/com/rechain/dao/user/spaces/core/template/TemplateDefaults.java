package com.rechain.dao.user.spaces.core.template;

import java.time.Duration;
import java.util.Map;

/**
 * The settings that a template chooses. It leaves the majority to the voting system: most systems
 * have several options, so no share of yes votes fits them all.
 *
 * @param days how long a vote lasts, if its author chooses nothing else
 */
public record TemplateDefaults(
        Joining joining, Quorum quorum, int days, DelegationDepth delegating) {
    /** How much participation a vote needs, in percent of all members or of all weight. */
    public record Quorum(boolean countsMembers, int percent) {
        public Quorum {
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("not a quorum: " + percent + " %");
            }
        }

        static Quorum ofMembers(int percent) {
            return new Quorum(true, percent);
        }

        static Quorum ofWeight(int percent) {
            return new Quorum(false, percent);
        }
    }

    /** How many times a member's weight can be delegated onward. */
    public enum DelegationDepth {
        NEVER(0),
        ONCE(1),
        REPEATEDLY(8);

        private final int depth;

        DelegationDepth(int depth) {
            this.depth = depth;
        }
    }

    /** How long a vote lasts, if its author chooses nothing else. */
    public Duration duration() {
        return Duration.ofDays(days);
    }

    /** The voting rules as a JSON map, in the format of the space settings. */
    public Map<String, Object> rules() {
        return rules(false);
    }

    /**
     * The voting rules, with an option for quorums that count members.
     *
     * @param countRepresented whether such a quorum counts members whose weight a delegate has cast
     */
    public Map<String, Object> rules(boolean countRepresented) {
        String ofMembers =
                countRepresented && delegating != DelegationDepth.NEVER
                        ? "PRESENT_OR_REPRESENTED"
                        : "TURNOUT";
        return Map.of(
                "quorum",
                Map.of(
                        "base",
                        quorum.countsMembers() ? ofMembers : "CAST",
                        "comparison",
                        "GE",
                        "numerator",
                        Integer.toString(quorum.percent()),
                        "denominator",
                        "100"),
                "delegation",
                Map.of("depth", Integer.toString(delegating.depth)));
    }
}
