package com.rechain.dao.tally.system;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Bars;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Measures;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Trace.Answer;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Spends a budget on options, the one with the most support first. */
final class BudgetCount {

    private final Method.Budget method;
    private final Rules rules;
    private final Count cast;
    private final Eligibility eligible;
    private final List<Trace.Offer> offers = new ArrayList<>();
    private BigInteger remainingBudget;
    private boolean ended;

    BudgetCount(Method.Budget method, Rules rules, Count cast, Eligibility eligible) {
        this.method = method;
        this.rules = rules;
        this.cast = cast;
        this.eligible = eligible;
        remainingBudget = method.budget();
    }

    void spend(List<Rational> support) {
        TieBreaker tieBreaker = new TieBreaker(method.level(), rules.edition());
        List<Integer> waiting =
                new ArrayList<>(IntStream.rangeClosed(1, support.size()).boxed().toList());
        while (!waiting.isEmpty()) {
            Rational highestSupport =
                    waiting.stream()
                            .map(option -> support.get(option - 1))
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
            List<Integer> tiedOptions =
                    waiting.stream()
                            .filter(option -> support.get(option - 1).equals(highestSupport))
                            .toList();
            TieBreaker.Pick next = tieBreaker.firstToLeave(tiedOptions);
            waiting.remove(Integer.valueOf(next.option()));
            offer(
                    next.option(),
                    highestSupport,
                    isContested(tiedOptions, highestSupport) ? next.by().code() : "");
        }
    }

    /** Whether the order matters in which tied options are offered the budget. */
    private boolean isContested(List<Integer> tiedOptions, Rational support) {
        if (ended || rules.edition() == Edition.FIRST || !isApproved(support)) {
            return false;
        }
        List<BigInteger> costs =
                tiedOptions.stream().map(option -> method.costs().get(option - 1)).toList();
        List<BigInteger> fitting =
                costs.stream().filter(cost -> cost.compareTo(remainingBudget) <= 0).toList();
        List<BigInteger> wanted = method.misfit() == Method.Misfit.STOP ? costs : fitting;
        return !fitting.isEmpty()
                && wanted.stream()
                                .reduce(BigInteger.ZERO, BigInteger::add)
                                .compareTo(remainingBudget)
                        > 0;
    }

    private void offer(int option, Rational support, String tieBreak) {
        BigInteger cost = method.costs().get(option - 1);
        Answer answer = answer(support, cost);
        offers.add(new Trace.Offer(option, support, cost, remainingBudget, answer, tieBreak));
        if (answer == Answer.FUNDED) {
            remainingBudget = remainingBudget.subtract(cost);
        }
        ended |= answer == Answer.TOO_DEAR && method.misfit() == Method.Misfit.STOP;
    }

    private Answer answer(Rational support, BigInteger cost) {
        if (!isApproved(support)) {
            return Answer.NOT_APPROVED;
        }
        if (ended) {
            return Answer.AFTER_THE_END;
        }
        return cost.compareTo(remainingBudget) > 0 ? Answer.TOO_DEAR : Answer.FUNDED;
    }

    private boolean isApproved(Rational support) {
        return support.signum() > 0
                && Bars.of(rules, Measures.ofLeader(cast, support, eligible), eligible).approved();
    }

    List<Integer> funded() {
        return offers.stream()
                .filter(offer -> offer.answer() == Answer.FUNDED)
                .map(Trace.Offer::option)
                .toList();
    }

    Trace trace() {
        return new Trace.Spending(offers);
    }
}
