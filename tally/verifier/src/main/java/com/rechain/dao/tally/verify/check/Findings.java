package com.rechain.dao.tally.verify.check;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Collects what the verifier finds: prints and counts discrepancies, keeps caveats for the verdict,
 * and shows progress.
 */
public final class Findings {
    private final PrintStream out;
    private final PrintStream progress;
    private final List<String> limits = new ArrayList<>();
    private final Set<String> caveats = new LinkedHashSet<>();
    private long discrepancies;

    public Findings(PrintStream out, PrintStream progress) {
        this.out = out;
        this.progress = progress;
    }

    /** Adds a discrepancy unless {@code holds}, and returns {@code holds}. */
    public boolean require(boolean holds, String otherwise, Object... values) {
        if (!holds) {
            add(otherwise, values);
        }
        return holds;
    }

    public void add(String discrepancy, Object... values) {
        discrepancies++;
        out.println("WRONG  " + text(discrepancy, values));
    }

    /** Prints a fact that is no discrepancy. */
    public void note(String fact, Object... values) {
        out.println("       " + text(fact, values));
    }

    /** Records a claim that the log cannot prove, as a clause that begins with "that". */
    public void cannotProve(String clause, Object... values) {
        limits.add(text(clause, values));
    }

    /** Adds a warning to the verdict. Duplicates are dropped. */
    public void caveat(String sentence) {
        caveats.add(sentence);
    }

    public List<String> caveats() {
        return List.copyOf(caveats);
    }

    public List<String> limits() {
        return List.copyOf(limits);
    }

    public void progress(String step, Object... values) {
        progress.println(text(step, values));
    }

    public long discrepancies() {
        return discrepancies;
    }

    /** Replaces control characters, so that values from the archive cannot control the terminal. */
    private static String text(String format, Object... values) {
        return String.format(Locale.ROOT, format, values)
                .replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]", "?");
    }
}
