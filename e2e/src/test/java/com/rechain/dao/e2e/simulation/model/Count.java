package com.rechain.dao.e2e.simulation.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The result of a vote.
 *
 * @param reasons the codes of the steps that its explanation must have
 */
public record Count(
        String outcome, List<String> winners, Set<String> reasons, Optional<Question> secondRound) {
    public static final String SUCCEEDED = "SUCCEEDED";
    public static final String DEFEATED = "DEFEATED";
    public static final String NO_QUORUM = "NO_QUORUM";

    public static Count of(Poll poll) {
        if (3 * poll.present().size() < poll.weights.size()) {
            return new Count(NO_QUORUM, List.of(), Set.of("QUORUM_MISSED"), Optional.empty());
        }
        return poll.question.terms().isElection()
                ? ofElection(poll)
                : ofMotion(poll.score("For"), poll.score("Against"));
    }

    private static Count ofMotion(int inFavour, int against) {
        if (inFavour > against) {
            return new Count(
                    SUCCEEDED, List.of("For"), Set.of("APPROVAL_REACHED"), Optional.empty());
        }
        String reason =
                inFavour == 0
                        ? "NO_SUPPORT"
                        : inFavour == against ? "LEVEL_DEFEATED" : "APPROVAL_MISSED";
        return new Count(DEFEATED, List.of(), Set.of(reason), Optional.empty());
    }

    private static Count ofElection(Poll poll) {
        Terms terms = poll.question.terms();
        List<String> voted =
                poll.question.text().choices().stream()
                        .filter(one -> !poll.withdrawn.contains(one) && poll.score(one) > 0)
                        .toList();
        int needed = terms.majority() ? poll.weightOf(poll.counted()) / 2 + 1 : 1;
        List<String> enough = where(voted, one -> poll.score(one) >= needed);
        List<String> winners =
                where(
                        enough,
                        one ->
                                where(enough, other -> poll.score(other) >= poll.score(one)).size()
                                        <= terms.seats());
        int open = terms.seats() - winners.size();
        List<String> others = where(voted, one -> !winners.contains(one));
        boolean isTie = open > 0 && enough.size() > winners.size();
        boolean lacksMajority = open > 0 && !isTie && !others.isEmpty();

        Set<String> reasons = new TreeSet<>();
        Optional<Question> next = Optional.empty();
        if (isTie) {
            reasons.add(terms.runoff() ? "TIE_RUNOFF" : "TIE_STANDS");
            next =
                    round(poll, best(poll, others, 1), open, terms.majority())
                            .filter(_ -> terms.runoff());
        } else if (lacksMajority) {
            reasons.add("MAJORITY_NOT_REACHED");
            next =
                    round(poll, best(poll, others, 2 * open), open, false)
                            .filter(_ -> terms.secondRound() && others.size() > open);
        }
        if (open > 0) {
            reasons.add("SEATS_EMPTY");
        }
        if (!poll.withdrawn.isEmpty()) {
            reasons.add("WITHDRAWN");
        }
        return new Count(
                !winners.isEmpty() ? SUCCEEDED : isTie ? "TIED" : DEFEATED, winners, reasons, next);
    }

    /** So many of the best, and those who are level with them. */
    private static List<String> best(Poll poll, List<String> candidates, int count) {
        return where(
                candidates,
                one ->
                        where(candidates, other -> poll.score(other) > poll.score(one)).size()
                                < count);
    }

    private static Optional<Question> round(
            Poll poll, List<String> candidates, int seats, boolean majority) {
        return Optional.of(
                new Question(
                        poll.question.text().among(candidates),
                        new Terms(seats, majority, false, false, poll.question.terms().oneEach())));
    }

    private static List<String> where(List<String> candidates, Predicate<String> holds) {
        return candidates.stream().filter(holds).toList();
    }
}
