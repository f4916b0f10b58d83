package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.rules.Method;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.RandomVote.Cast;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Tests the promises of every voting system with random ballots. */
class EverySystemPropertyTest {

    private static final int OPTIONS = 4;

    @Property
    void orderNeverMatters(@ForAll("votes") RandomVote vote, @ForAll long seed) {
        List<Cast> shuffled = new ArrayList<>(vote.casts());
        Collections.shuffle(shuffled, new Random(seed));

        assertThat(vote.decide(vote.count(shuffled))).isEqualTo(vote.decide(vote.counted()));
    }

    @Property
    void replacingBallotsIsARecountOfTheCurrentOnesAtEveryPrefix(@ForAll("votes") RandomVote vote) {
        Tally incremental = vote.system().emptyTally(vote.options());
        Map<Integer, Cast> current = new HashMap<>();
        for (Cast cast : vote.casts()) {
            Cast replaced = current.put(cast.voter(), cast);
            if (replaced != null) {
                incremental.remove(replaced.choice(), replaced.weight());
            }
            incremental.add(cast.choice(), cast.weight());

            Tally recount = vote.count(List.copyOf(current.values()));
            assertThat(incremental.counters()).isEqualTo(recount.counters());
            assertThat(vote.decide(incremental)).isEqualTo(vote.decide(recount));
        }
    }

    @Property
    void mergingPartsIsTheTallyOfTheUnion(@ForAll("votes") RandomVote vote, @ForAll int cut) {
        int at = vote.casts().isEmpty() ? 0 : Math.floorMod(cut, vote.casts().size());
        Tally merged = vote.count(vote.casts().subList(0, at));
        merged.merge(vote.count(vote.casts().subList(at, vote.casts().size())));

        assertThat(merged).isEqualTo(vote.counted());
        assertThat(vote.decide(merged)).isEqualTo(vote.decide(vote.counted()));
    }

    @Property
    void whatIsStoredIsReadAgainAsTheSameBallot(@ForAll("votes") RandomVote vote) {
        for (Cast cast : vote.casts()) {
            JsonNode stored = StrictJson.parse(cast.choice().canonical()).orElseThrow();

            assertThat(vote.system().check(stored, vote.options(), vote.rules()))
                    .isEqualTo(new BallotCheck.Valid(cast.choice()));
        }
    }

    @Property(tries = 3000)
    void optionsInAnotherOrderAreDecidedAlikeUnlessTheResultNamesTheList(
            @ForAll("closeVotes") RandomVote vote, @ForAll long seed) {
        // For and against are no names, and rules and draws name options by their numbers.
        Decision original = vote.decide(vote.counted());
        if (vote.hasSides()
                || vote.rules().provisions().defaultOption() != null
                || original.drawn().isPresent()) {
            return;
        }
        List<Integer> numbers = new ArrayList<>(IntStream.rangeClosed(1, OPTIONS).boxed().toList());
        Collections.shuffle(numbers, new Random(seed));

        RandomVote renamed = vote.renamed(numbers);
        Decision permuted = renamed.decide(renamed.counted());

        assertThat(namesTheList(permuted)).isEqualTo(namesTheList(original));
        if (!namesTheList(original)) {
            assertThat(permuted.verdict()).isEqualTo(original.verdict());
            assertThat(permuted.winners()).hasSameElementsAs(all(original.winners(), numbers));
            assertThat(permuted.tied()).hasSameElementsAs(all(original.tied(), numbers));
            for (int option = 1; option <= OPTIONS; option++) {
                assertThat(permuted.scores().get(numbers.get(option - 1) - 1))
                        .isEqualTo(original.scores().get(option - 1));
            }
        }
    }

    private static List<Integer> all(List<Integer> options, List<Integer> numbers) {
        return options.stream().map(option -> numbers.get(option - 1)).toList();
    }

    private static boolean namesTheList(Decision decision) {
        String listed = Method.TieBreak.LISTED.code();
        return switch (decision.trace()) {
            case Trace.Rounds(_, var rounds) ->
                    rounds.stream().anyMatch(round -> round.tieBreak().equals(listed));
            case Trace.Spending(var offers) ->
                    offers.stream().anyMatch(offer -> offer.tieBreak().equals(listed));
            case Trace.Summed(), Trace.Pairs(_), Trace.Paths(_, _, _), Trace.Election _ -> false;
        };
    }

    @Property
    void allWeightIsCountedOrNamed(@ForAll("votes") RandomVote vote) {
        Decision decision = vote.decide(vote.counted());
        Rational cast = Rational.of(decision.cast().weight());
        Rational scores = decision.scores().stream().reduce(Rational.ZERO, Rational::plus);

        assertThat(decision.cast().ballots()).isEqualTo(vote.casts().size());
        switch (vote.rules().system()) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE, WEIGHTED, QUADRATIC ->
                    assertThat(scores).isEqualTo(cast);
            case RANKED_CHOICE, STV -> {
                var rounds = ((Trace.Rounds) decision.trace()).rounds();
                assertThat(rounds)
                        .allSatisfy(round -> {
                            var out = round.inactive();
                            assertThat(
                                            round.continuing()
                                                    .plus(out.exhausted())
                                                    .plus(out.overvoted())
                                                    .plus(out.repeated())
                                                    .plus(out.skipped()))
                                    .isEqualTo(cast);
                        });
            }
            case APPROVAL, SCORE, BORDA, COPELAND, SCHULZE, BUDGET ->
                    assertThat(decision.scores()).allMatch(score -> score.signum() >= 0);
        }
    }

    @Property
    void moreSupportNeverHurtsTheWinnerWhereThatIsPromised(@ForAll("votes") RandomVote vote) {
        // Instant runoff does not promise it, and a Copeland score depends on all pairs.
        Decision before = vote.decide(vote.counted());
        before.winner()
                .flatMap(winner -> solely(vote.rules().system(), winner))
                .ifPresent(support -> {
                    Tally more = vote.counted();
                    more.add(support, BigInteger.ONE);

                    assertThat(vote.decide(more).winners()).contains(before.winner().orElseThrow());
                });
    }

    private static Optional<Choice> solely(SystemName system, int winner) {
        return switch (system) {
            case BASIC, OPTIMISTIC, SINGLE_CHOICE -> Optional.of(new Choice.Option(winner));
            case APPROVAL, BUDGET ->
                    Optional.of(new Choice.Approved(new TreeSet<>(List.of(winner))));
            case WEIGHTED, QUADRATIC, SCORE ->
                    Optional.of(new Choice.Points(new TreeMap<>(Map.of(winner, 1L))));
            case BORDA, SCHULZE ->
                    Optional.of(new Choice.Ranking(List.of(new TreeSet<>(List.of(winner)))));
            case RANKED_CHOICE, STV, COPELAND -> Optional.empty();
        };
    }

    @Provide
    Arbitrary<RandomVote> votes() {
        return RandomVotes.any();
    }

    @Provide
    Arbitrary<RandomVote> closeVotes() {
        return RandomVotes.close();
    }
}
