package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.tally.outcome.Ground.Rule;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** A rule has decided if the vote ends differently without it. Each such rule is named. */
class GroundPropertyTest {
    private static final Eligibility HALL =
            new Eligible(BigInteger.valueOf(14), 9)
                    .withAttendance(new Present(7, BigInteger.valueOf(12)));

    record Case(RandomVote vote, List<Integer> withdrawn) {
        JsonNode result() {
            Eligibility eligible = HALL.withWithdrawn(withdrawn);
            Decision decision =
                    vote.system().decide(vote.counted(), vote.options(), vote.rules(), eligible);
            List<String> labels =
                    IntStream.range(0, vote.options()).mapToObj(Integer::toString).toList();
            return ResultJson.of(vote.rules(), labels, eligible, Ruling.counted(decision));
        }

        List<Rule> named() {
            return Ground.of(vote.rules(), result()).stream().map(Ground::rule).toList();
        }

        List<Integer> winners() {
            return result().path("winners").valueStream().map(JsonNode::asInt).toList();
        }

        Case under(Consumer<ObjectNode> change) {
            ObjectNode rules = vote.rules().toJson();
            change.accept(rules);
            return new Case(
                    new RandomVote(
                            Rules.parseWithDefaults(vote.rules().system(), rules).orElseThrow(),
                            vote.casts()),
                    withdrawn);
        }

        /** In an election, the option itself must not become a candidate. */
        boolean turnsWithoutDefault() {
            if (vote.rules().provisions().defaultOption() == null || !vote.rules().isElection()) {
                return turnsWithout("defaultOption");
            }
            List<Integer> out =
                    Stream.concat(withdrawn.stream(), Stream.of(vote.options())).toList();
            return !new Case(vote, out)
                    .under(rules -> rules.remove("defaultOption"))
                    .winners()
                    .equals(winners());
        }

        boolean turnsWithout(String field) {
            return !under(rules -> rules.remove(field)).winners().equals(winners());
        }
    }

    @Property(tries = 3000, seed = "70")
    void eachRuleThatChangesTheWinnersIsNamed(@ForAll("votes") Case one) {
        JsonNode result = one.result();
        DecidedBy by = DecidedBy.of(result);
        List<Rule> named = one.named();

        if (one.vote().rules().system() != SystemName.OPTIMISTIC && one.turnsWithout("quorum")) {
            assertThat(by).isIn(DecidedBy.QUORUM, DecidedBy.OBJECTION);
        }
        if (result.has("veto")
                && !one.under(rules ->
                                rules.withObjectProperty("veto")
                                        .put("numerator", "999")
                                        .put("denominator", "1000"))
                        .winners()
                        .equals(one.winners())) {
            assertThat(by).isEqualTo(DecidedBy.VETO);
        }
        if (!result.has("approval") && one.turnsWithout("approval")) {
            assertThat(named).contains(Rule.MAJORITY);
        }
        if (!result.has("minimumApproval") && one.turnsWithout("minimumApproval")) {
            assertThat(named).contains(Rule.MINIMUM);
        }
        if (by != DecidedBy.DEFAULT_OPTION && !result.has("dropped") && one.turnsWithoutDefault()) {
            assertThat(named).contains(Rule.DEFAULT_OPTION);
        }
        if (!new Case(one.vote(), List.of()).winners().equals(one.winners())) {
            assertThat(named).contains(Rule.WITHDRAWAL);
        }
        if (!one.under(rules -> rules.put("ties", "SEEDED_DRAW").put("tieSeed", "block 7"))
                .winners()
                .equals(one.winners())) {
            assertThat(named).containsAnyOf(Rule.TIE, Rule.RUNOFF);
        }
    }

    @Property(tries = 1000, seed = "70")
    void besideAnEmptySeatEachCandidateIsElectedOrHasAGround(@ForAll("elections") Case one) {
        JsonNode result = one.result();
        Rules rules = one.vote().rules();
        int empty = EmptySeats.of(rules, result).stream().mapToInt(EmptySeats::seats).sum();
        List<Integer> refused =
                Ground.of(rules, result).stream()
                        .flatMap(ground -> ground.options().stream())
                        .toList();

        assertThat(refused).noneMatch(one.winners()::contains);
        if (!result.path("outcome").asText().equals(Verdict.NO_QUORUM.name())) {
            assertThat(one.winners().size() + empty).isEqualTo(rules.seats());
        }
        if (empty > 0 && result.path("tied").isEmpty()) {
            assertThat(rules.candidates(one.vote().options()))
                    .allMatch(candidate ->
                            one.winners().contains(candidate) || refused.contains(candidate));
        }
    }

    @Property(tries = 1000, seed = "70")
    void aRuleThatTheVoteLacksIsNotNamed(@ForAll("elections") Case one) {
        assertThat(one.under(rules -> rules.remove("minimumApproval")).named())
                .doesNotContain(Rule.MINIMUM);
        assertThat(one.under(rules -> rules.remove("approval")).named())
                .doesNotContain(Rule.MAJORITY);
        assertThat(one.under(rules -> rules.remove("defaultOption")).named())
                .doesNotContain(Rule.DEFAULT_OPTION);
    }

    @Provide
    Arbitrary<Case> votes() {
        return Arbitraries.oneOf(
                elections(), RandomVotes.close().map(vote -> new Case(vote, List.of())));
    }

    @Provide
    Arbitrary<Case> elections() {
        Arbitrary<Rules> rules =
                Combinators.combine(
                                Arbitraries.of("1", "2", "3", "5")
                                        .map("'method':{'none':true,'seats':'%s'}"::formatted),
                                Arbitraries.of("FOR_AGAINST", "CAST", "ELIGIBLE", "PRESENT_WEIGHT")
                                        .map(
                                                ",'approval':{'base':'%s','comparison':'GT','numerator':'1','denominator':'2'}"
                                                        ::formatted)
                                        .injectNull(0.3),
                                Arbitraries.of(
                                        "", ",'minimumApproval':{'comparison':'GE','amount':'4'}"),
                                Arbitraries.of("", ",'defaultOption':{}"),
                                Arbitraries.of(
                                        "",
                                        ",'quorum':{'base':'CAST','comparison':'GE','amount':'3'}"),
                                Arbitraries.of("DEFEAT", "STATUS_QUO", "RUNOFF")
                                        .map(",'ties':'%s'"::formatted))
                        .as(GroundPropertyTest::rules);
        Arbitrary<RandomVote.Cast> cast =
                Combinators.combine(
                                Arbitraries.integers().between(1, 4).set().ofMaxSize(3),
                                Arbitraries.of(1, 2))
                        .as((ticks, weight) ->
                                new RandomVote.Cast(
                                        0,
                                        new Choice.Approved(new TreeSet<>(ticks)),
                                        BigInteger.valueOf(weight)));
        return Combinators.combine(
                        rules,
                        cast.list().ofMaxSize(6),
                        Arbitraries.of(1, 2, 3).list().uniqueElements().ofMaxSize(2))
                .as((chosen, casts, withdrawn) ->
                        new Case(new RandomVote(chosen, casts), withdrawn));
    }

    private static Rules rules(String... parts) {
        String json =
                "{" + String.join("", Arrays.stream(parts).filter(Objects::nonNull).toList()) + "}";
        return Rules.parseWithDefaults(
                        SystemName.APPROVAL,
                        StrictJson.parse(json.replace('\'', '"')).orElseThrow())
                .orElseThrow();
    }
}
