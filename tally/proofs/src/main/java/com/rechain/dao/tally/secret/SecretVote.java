package com.rechain.dao.tally.secret;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.secret.group.Base58;
import com.rechain.dao.tally.secret.group.Point;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Maps a vote to the Belenios protocol: its rules to an election, a choice to ticks (0 or 1 per
 * answer), and decrypted totals to sums. A score vote has a question for each option, whose answers
 * are the points. Any other vote has one question.
 */
public record SecretVote(UUID proposalId, Rules rules, int options) {

    /** The id of its election. */
    public String uuid() {
        return Base58.of(new BigInteger(proposalId.toString().replace("-", ""), 16));
    }

    public Election election(String electorateRoot, Point key) {
        return Election.of(
                uuid(), proposalId.toString(), description() + electorateRoot, key, questions());
    }

    /** Whether an election is the one of this vote, whatever its key and electorate are. */
    public boolean isHeldAs(Election election) {
        return election.description().startsWith(description())
                && election(
                                election.description().substring(description().length()),
                                election.key())
                        .text()
                        .equals(election.text());
    }

    /**
     * @param choice valid under the rules
     */
    public List<List<Integer>> ticks(Choice choice) {
        List<Question> questions = questions();
        Question first = questions.getFirst();
        return switch (choice) {
            case Choice.Option(int option) -> List.of(ticks(first, Set.of(option - 1)));
            case Choice.Approved(var approved) when first.blank() ->
                    List.of(ticks(first, approved.isEmpty() ? Set.of(0) : approved));
            case Choice.Approved(var approved) ->
                    List.of(ticks(first, approved.stream().map(option -> option - 1).toList()));
            case Choice.Points(var points) ->
                    numbers(1, options)
                            .map(option ->
                                    ticks(
                                            first,
                                            Set.of(points.getOrDefault(option, 0L).intValue())))
                            .toList();
            case Choice.Ranking _ ->
                    throw new IllegalArgumentException("this kind of choice cannot be added up");
        };
    }

    /**
     * @param totals one for each ciphertext of a ballot
     */
    public Sums sums(List<BigInteger> totals, Count cast) {
        if (rules.method() instanceof Method.Scoring(long most)) {
            int each = (int) most + 1;
            return new Sums(
                    numbers(0, options - 1)
                            .map(i -> points(totals.subList(i * each, (i + 1) * each)))
                            .toList(),
                    BigInteger.ZERO,
                    cast);
        }
        return totals.size() > options
                ? new Sums(totals.subList(1, totals.size()), totals.getFirst(), cast)
                : new Sums(totals, BigInteger.ZERO, cast);
    }

    private String description() {
        return "rules " + rules.hash() + ", electorate ";
    }

    private List<Question> questions() {
        return switch (rules.method()) {
            case Method.Scoring(long most) ->
                    numbers(1, options)
                            .map(option ->
                                    new Question(
                                            "points for option " + option,
                                            labels(0, (int) most),
                                            false,
                                            1,
                                            1))
                            .toList();
            case Method.Approving(boolean none) -> among(none, options);
            case Method.Electing election -> among(election.none(), election.mostApprovals());
            case Method.Budget budget ->
                    among(false, budget.mostApprovals() == 0 ? options : budget.mostApprovals());
            case null, default -> among(false, 1);
        };
    }

    private List<Question> among(boolean blank, int most) {
        return List.of(
                new Question("options", labels(1, options), blank, 1, Math.min(most, options)));
    }

    private static List<Integer> ticks(Question question, Collection<Integer> ticked) {
        return numbers(0, question.size() - 1).map(i -> ticked.contains(i) ? 1 : 0).toList();
    }

    private static BigInteger points(List<BigInteger> weights) {
        return numbers(0, weights.size() - 1)
                .map(points -> weights.get(points).multiply(BigInteger.valueOf(points)))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static List<String> labels(int first, int last) {
        return numbers(first, last).map(String::valueOf).toList();
    }

    private static Stream<Integer> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed();
    }
}
