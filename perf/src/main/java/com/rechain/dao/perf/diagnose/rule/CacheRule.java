package com.rechain.dao.perf.diagnose.rule;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds an in-process cache with far fewer hits than in a healthy run, and distinguishes three
 * causes. <em>Off</em>: the cache keeps nothing, so its size stays near zero while Redis still
 * answers. <em>TTL too short</em>: both tiers expire, so most reads load from the database
 * throughout the run. <em>Cold</em>: loads at the beginning, hits later.
 */
public final class CacheRule implements Rule {
    /** With fewer reads per second, the figures are too noisy to judge. */
    private static final double MIN_READS = 5;

    private static final double MIN_HIT_RATE_DROP = 0.3;
    private static final double MIN_LOADED_SHARE = 0.4;
    private static final double MIN_HIT_RATE_RISE = 0.1;
    private static final double DEVIATIONS = 3;
    private static final double USUALLY_KEPT = 0.5;

    @Override
    public Stream<Finding> findings(FigureComparison figures) {
        return figures.run().namesBetween("", ".gets").stream()
                .filter(cache -> figures.current(cache + ".gets") >= MIN_READS)
                .filter(cache -> figures.healthy().has(cache + ".hit"))
                .flatMap(cache ->
                        cause(figures, cache)
                                .map(found -> finding(figures, cache, found))
                                .stream());
    }

    private static Optional<Cause> cause(FigureComparison figures, String cache) {
        double hit = figures.current(cache + ".hit");
        double expected = figures.healthy(cache + ".hit");
        double late = figures.current(cache + ".kept_late");
        double early = figures.current(cache + ".kept_early");
        if (expected - hit >= MIN_HIT_RATE_DROP
                && figures.current(cache + ".loaded") >= MIN_LOADED_SHARE) {
            return Optional.of(Cause.CACHE_TTL);
        }
        if (expected - hit >= MIN_HIT_RATE_DROP
                && expected >= MIN_HIT_RATE_DROP
                && late - early < MIN_HIT_RATE_RISE) {
            return Optional.of(Cause.CACHE_OFF);
        }
        // Entries that live less than a second, such as tallies, never become warm.
        boolean isUsuallyKept = figures.healthy(cache + ".kept_late") >= USUALLY_KEPT;
        return isUsuallyKept && late - early >= minRise(figures, cache)
                ? Optional.of(Cause.CACHE_COLD)
                : Optional.empty();
    }

    /**
     * The smallest rise of the hit rate that indicates a cold cache: the largest of 0.1, twice the
     * rise in a healthy run, and three standard deviations of the difference, which matters with
     * few reads.
     */
    private static double minRise(FigureComparison figures, String cache) {
        double reads =
                Math.max(1, figures.current(cache + ".gets") * figures.current("seconds") / 3);
        double kept =
                (figures.current(cache + ".kept_early") + figures.current(cache + ".kept_late"))
                        / 2;
        double chance = DEVIATIONS * Math.sqrt(2 * kept * (1 - kept) / reads);
        double usual =
                figures.healthy(cache + ".kept_late") - figures.healthy(cache + ".kept_early");
        return Math.max(MIN_HIT_RATE_RISE, Math.max(chance, 2 * usual));
    }

    private static Finding finding(FigureComparison figures, String cache, Cause cause) {
        double lost =
                Math.max(
                        figures.healthy(cache + ".hit") - figures.current(cache + ".hit"),
                        MIN_HIT_RATE_RISE);
        return new Finding(
                cause,
                cache,
                lost / MIN_HIT_RATE_RISE * Math.sqrt(figures.current(cache + ".gets") / MIN_READS),
                List.of(
                        figures.evidenceLine(
                                "share of reads of " + cache + " answered in the process",
                                cache + ".hit",
                                ""),
                        figures.evidenceLine(
                                "share of reads that loaded from the database",
                                cache + ".loaded",
                                ""),
                        figures.evidenceLine(
                                "share of reads without a load in the first third of the run",
                                cache + ".kept_early",
                                ""),
                        figures.evidenceLine("in the last third", cache + ".kept_late", ""),
                        figures.evidenceLine("most entries in the process", cache + ".size", "")));
    }
}
