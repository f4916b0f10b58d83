package com.rechain.dao.tally.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Uses the API as a program would, with valid and invalid input. */
class BallotBoxTest {
    private static final List<String> THREE = List.of("A", "B", "C");
    private static final VoteRules BASIC = VoteRules.builder(VoteSystem.BASIC).build();

    @Test
    void theBuilderWritesTheRulesOfAVoteFile() {
        VoteRules rules =
                VoteRules.builder(VoteSystem.BASIC)
                        .quorum(Measure.TURNOUT, Requirement.atLeast(1, 5))
                        .approval(Measure.CAST, Requirement.moreThan(2, 3))
                        .minimumApproval(Requirement.atLeast(big(7)))
                        .veto(Measure.CAST, Requirement.moreThan(1, 3))
                        .ties(TiePolicy.SEEDED_DRAW)
                        .set("tieSeed", "block 7")
                        .set("delegation.depth", 2)
                        .set("survey", true)
                        .build();

        assertThat(rules)
                .isEqualTo(VoteRules.fromJson(rules.toJson()))
                .isEqualTo(
                        VoteRules.fromPartialJson(
                                """
                                {"system":"basic","ties":"SEEDED_DRAW","tieSeed":"block 7","survey":true,
                                 "quorum":{"base":"TURNOUT","comparison":"GE","numerator":"1","denominator":"5"},
                                 "approval":{"base":"CAST","comparison":"GT","numerator":"2","denominator":"3"},
                                 "minimumApproval":{"comparison":"GE","amount":"7"},"delegation":{"depth":"2"},
                                 "veto":{"base":"CAST","comparison":"GT","numerator":"1","denominator":"3"}}
                                """));
    }

    @Test
    void everySystemStartsFromItsDefaults() {
        for (SystemName name : SystemName.values()) {
            if (name != SystemName.BUDGET) {
                assertThat(VoteRules.builder(VoteSystem.of(name.code())).build().hash())
                        .isEqualTo(Rules.defaultsFor(name).hash());
            }
        }
        BallotBox budget =
                BallotBox.of(
                        VoteRules.builder(VoteSystem.BUDGET)
                                .budget(big(5), List.of(big(9), big(2), big(3)))
                                .build(),
                        THREE);
        budget.add(Ballot.options(1, 2));
        assertThat(budget.result(Electorate.of(1)).winners()).containsExactly(2);
    }

    @Test
    void aWithdrawnCandidateLeavesASeatEmpty() {
        BallotBox box =
                BallotBox.of(
                        VoteRules.builder(VoteSystem.APPROVAL).seats(2).build(), List.of("A", "B"));
        box.add(Ballot.options(1, 2));

        VoteResult result = box.result(Electorate.builder(3, big(3)).withdrawn(1).build());

        assertThat(result.winners()).containsExactly(2);
        assertThat(result.emptySeats()).isEqualTo(Map.of(EmptySeatReason.WITHDRAWN, 1));
    }

    @Test
    void aMeetingCountsAttendanceAndPaper() {
        BallotBox box =
                BallotBox.of(
                        VoteRules.builder(VoteSystem.BASIC)
                                .quorum(Measure.PRESENT, Requirement.atLeast(1, 2))
                                .build(),
                        THREE);
        box.add(Ballot.option(2));
        PaperTotals paper = PaperTotals.of(3, big(3), List.of(big(2), big(0), big(0)), big(1));

        VoteResult result =
                box.result(Electorate.builder(10, big(10)).attendance(5, big(5)).build(), paper);

        assertThat(result.outcome()).isEqualTo(Outcome.SUCCEEDED);
        assertThat(result.ballots()).isEqualTo(4);
        assertThat(result.quorum().measured()).isEqualTo("5");
        assertRefused(() -> box.result(Electorate.of(10)), "eligible.present");
    }

    @Test
    void boxesAreMergedAndBallotsTakenBack() {
        VoteRules rules = VoteRules.builder(VoteSystem.SCORE).build();
        BallotBox box = BallotBox.of(rules, THREE);
        BallotBox other = BallotBox.of(rules, THREE);
        box.add(Ballot.points(Map.of(1, 10)));
        other.add(Ballot.points(Map.of(3, 4)).withWeight(big(2)));
        other.remove(Ballot.points(Map.of(1, 10)));
        assertRefused(() -> other.result(Electorate.of(9)), "ballots");

        box.merge(other);

        assertThat(box.result(Electorate.of(9)).scores())
                .map(BigDecimal::intValue)
                .containsExactly(0, 0, 8);
        assertRefused(() -> box.merge(BallotBox.of(BASIC, THREE)), "");
    }

    @Test
    void aDecidedVoteCanEndEarly() {
        VoteRules rules =
                VoteRules.builder(VoteSystem.BASIC)
                        .set("changeOfVote", "NONE")
                        .set("delegation.depth", 0)
                        .setJson("ending", "{\"early\":true}")
                        .build();
        BallotBox box = BallotBox.of(rules, THREE);
        box.add(Ballot.option(1));
        assertThat(box.canEndEarly(Electorate.of(3))).isFalse();
        box.add(Ballot.option(1));
        assertThat(box.canEndEarly(Electorate.of(3))).isTrue();
    }

    @Test
    void invalidInputIsRefusedWithItsPath() {
        BallotBox box = BallotBox.of(BASIC, THREE);
        box.add(Ballot.option(1));

        assertRefused(() -> VoteRules.builder(VoteSystem.of("lottery")).build(), "system");
        assertRefused(
                () -> VoteRules.builder(VoteSystem.BASIC).set("colour", "red").build(), "colour");
        assertRefused(() -> VoteRules.fromJson("{\"system\":\"basic\"}"), "quorum");
        assertRefused(() -> BallotBox.of(BASIC, List.of("A")), "choices");
        assertRefused(() -> Ballot.option(1).withWeight(big(0)), "weight");
        assertRefused(() -> box.result(Electorate.of(0)), "eligible.weight");
        assertRefused(
                () -> box.result(Electorate.builder(2, big(2)).represented(-1).build()),
                "eligible.represented");
        assertThatThrownBy(() -> box.add(Ballot.option(4)))
                .isInstanceOf(InvalidInputException.class);
        assertThat(box.result(Electorate.of(1)).ballots()).isOne();
    }

    private static void assertRefused(ThrowingCallable call, String path) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        InvalidInputException.class,
                        e -> assertThat(e.problems()).map(Problem::path).contains(path));
    }

    private static BigInteger big(long number) {
        return BigInteger.valueOf(number);
    }
}
