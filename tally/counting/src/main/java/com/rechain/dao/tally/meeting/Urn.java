package com.rechain.dao.tally.meeting;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.SealedDecision;
import com.rechain.dao.tally.system.SecretSystem;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The totals that tellers have counted from anonymous paper ballots or raised hands (an "urn"), in
 * the smallest unit of weight.
 *
 * @param totals one for each option
 * @param blank the weight of blank and spoiled ballots, which counts as cast and abstaining
 */
public record Urn(List<BigInteger> totals, BigInteger blank) {

    /** The only JSON field in the choice of an anonymous paper ballot. */
    public static final String FIELD = "paper";

    public Urn {
        totals = List.copyOf(totals);
    }

    /** Whether the voting system can decide from totals alone, and so allows an urn. */
    public static boolean isPossible(Rules rules) {
        return VotingSystem.of(rules.system()) instanceof SecretSystem;
    }

    /** The placeholder choice of such a ballot, with the hash of the tellers' record. */
    public static String choice(String paperHash) {
        return "{\"" + FIELD + "\":\"" + paperHash + "\"}";
    }

    /** Checks that valid ballots of this total weight can give these totals; empty if so. */
    public List<Fault> faults(Rules rules, int options, BigInteger weight) {
        if (!isPossible(rules)) {
            return fault(
                    "totals",
                    "urn-of-system",
                    "Totals cannot decide a vote by %s. Enter each ballot.",
                    rules.system().code());
        }
        if (totals.size() != options) {
            return fault(
                    "totals",
                    "one-per-option",
                    "There are %d totals for %d options.",
                    totals.size(),
                    options);
        }
        if (!isBetween(BigInteger.ZERO, blank, weight)) {
            return fault(
                    "blank",
                    "urn-blank",
                    "%s are blank, but those who took part have %s votes.",
                    blank,
                    weight);
        }
        BigInteger valid = weight.subtract(blank);
        BigInteger most =
                rules.method() instanceof Method.Scoring(long points)
                        ? valid.multiply(BigInteger.valueOf(points))
                        : valid;
        for (int i = 0; i < options; i++) {
            if (!isBetween(BigInteger.ZERO, totals.get(i), most)) {
                return fault(
                        "totals[" + i + "]",
                        "urn-total",
                        "Option %d has %s, and can have 0 to %s.",
                        i + 1,
                        totals.get(i),
                        most);
            }
        }
        return rules.method() instanceof Method.Scoring
                ? List.of()
                : faultsOfSum(valid, valid.multiply(BigInteger.valueOf(maxApprovals(rules))));
    }

    /**
     * Decides a vote that is not secret.
     *
     * @param others the ballots that are not in the urn
     */
    public Decision decide(Rules rules, Tally others, Count inUrn, Eligibility eligible) {
        return decide(rules, SecretSystem.sums(rules, others, totals.size()), inUrn, eligible);
    }

    /** Decides a secret vote from its decrypted sums. */
    public Decision decide(Rules rules, Sums others, Count inUrn, Eligibility eligible) {
        List<BigInteger> added =
                IntStream.range(0, totals.size())
                        .mapToObj(i -> totals.get(i).add(others.options().get(i)))
                        .toList();
        return SecretSystem.of(rules)
                .decide(
                        new Sums(added, blank.add(others.blank()), inUrn.plus(others.cast())),
                        rules,
                        eligible);
    }

    /**
     * Decides a secret vote without decryption; empty if it must be decrypted. Paper totals are
     * public and hide no encrypted ballot, so their ballots do not count towards {@code
     * leastBallots}.
     */
    public Optional<Ruling> withoutDecrypting(
            Rules rules, Count encrypted, Count inUrn, Eligibility eligible) {
        return encrypted.isZero()
                ? Optional.of(
                        Ruling.counted(
                                SecretSystem.of(rules)
                                        .decide(new Sums(totals, blank, inUrn), rules, eligible)))
                : SealedDecision.of(
                        rules, totals.size(), encrypted.plus(inUrn), encrypted.ballots(), eligible);
    }

    private List<Fault> faultsOfSum(BigInteger least, BigInteger most) {
        BigInteger sum = totals.stream().reduce(BigInteger.ZERO, BigInteger::add);
        return isBetween(least, sum, most)
                ? List.of()
                : fault(
                        "totals",
                        "urn-sum",
                        "The totals add up to %s. Without the blanks, those who took part give %s.",
                        sum,
                        least.equals(most) ? least : least + " to " + most);
    }

    private int maxApprovals(Rules rules) {
        return switch (rules.method()) {
            case Method.Electing election -> election.mostApprovals();
            case Method.Budget budget when budget.mostApprovals() > 0 -> budget.mostApprovals();
            case Method.Budget _, Method.Approving _ -> totals.size();
            case null, default -> 1;
        };
    }

    private static boolean isBetween(BigInteger least, BigInteger value, BigInteger most) {
        return least.compareTo(value) <= 0 && value.compareTo(most) <= 0;
    }

    private static List<Fault> fault(String place, String rule, String message, Object... values) {
        return List.of(new Fault(place, rule, String.format(Locale.ROOT, message, values)));
    }
}
