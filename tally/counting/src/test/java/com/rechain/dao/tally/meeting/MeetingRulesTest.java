package com.rechain.dao.tally.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.Basic;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of a meeting's votes, and how they count attendance and urns. */
class MeetingRulesTest {

    private static final BigInteger FIVE = BigInteger.valueOf(5);

    @Test
    void theyAreHashedOnlyIfSet() {
        Rules usual = Rules.defaultsFor(SystemName.BASIC);
        Rules item = MeetingRules.ofItem(usual, true, 2);

        assertThat(
                        parse(SystemName.BASIC, "\"ending\":{\"chair\":false},\"paper\":false")
                                .orElseThrow()
                                .hash())
                .isEqualTo(usual.hash());
        assertThat(item.canonical())
                .contains(
                        "\"ending\":{\"chair\":true}",
                        "\"paper\":true",
                        "{\"depth\":\"1\",\"mostOwners\":\"2\"}");
        assertThat(Rules.parse(item.canonical()).orElseThrow()).isEqualTo(item);
    }

    @Test
    void blanksOfAMotionAreCastOnlyInAnUrn() {
        Rules rules = Rules.defaultsFor(SystemName.BASIC);
        Sums sums =
                new Sums(
                        List.of(FIVE, BigInteger.ZERO, BigInteger.ZERO),
                        FIVE,
                        new Count(BigInteger.TEN, 2));
        Eligible all = new Eligible(BigInteger.TEN, 2);

        assertThat(new Basic().decide(sums, rules, all).cast().weight())
                .as("as in 0.3")
                .isEqualTo(FIVE);
        assertThat(
                        new Urn(sums.options(), FIVE)
                                .decide(rules, new Basic().emptyTally(3), sums.cast(), all)
                                .cast())
                .isEqualTo(sums.cast());
    }

    @ParameterizedTest
    @EnumSource(SystemName.class)
    void anItemOfAnySystemIsAmendedLikeAPlainMotion(SystemName system) {
        assertThat(
                        MeetingRules.ofAmendment(
                                MeetingRules.ofItem(Rules.defaultsFor(system), true, 2)))
                .isEqualTo(MeetingRules.ofItem(Rules.defaultsFor(SystemName.BASIC), true, 2));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "ending":{"chair":"yes"} | ending.chair
                    "ending":{"chair":true,"extensionSeconds":"60"} | ending
                    "delegation":{"depth":"1","mostOwners":"0"} | delegation.mostOwners
                    "delegation":{"depth":"2","mostOwners":"2"} | delegation.mostOwners
                    "delegation":{"depth":"1","mostOwners":"2","cap":{"amount":"5"}} | delegation.mostOwners
                    "paper":true,"visibility":"PUBLIC_LIVE" | visibility
                    "veto":{"base":"PRESENT_WEIGHT","comparison":"GT","numerator":"1","denominator":"3"} | veto.base
                    """)
    void aFaultNamesItsField(String fields, String place) {
        assertThat(((Parsed.Refused<Rules>) parse(SystemName.BASIC, fields)).faults())
                .map(Fault::place)
                .containsExactly(place);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"OPTIMISTIC", "BUDGET"},
            mode = EnumSource.Mode.EXCLUDE)
    void aQuorumOfThosePresentNeedsNoBallots(SystemName name) {
        Rules rules =
                parse(
                                name,
                                "\"quorum\":{\"base\":\"PRESENT_WEIGHT\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}")
                        .orElseThrow();
        VotingSystem system = VotingSystem.of(name);

        assertThat(system.decide(system.emptyTally(3), 3, rules, present(5)).quorum().holds())
                .isTrue();
        assertThat(system.decide(system.emptyTally(3), 3, rules, present(4)).quorum().holds())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BASIC | "paper":true
                    SINGLE_CHOICE | "paper":true
                    APPROVAL | "method":{"seats":"1"}
                    BUDGET | "method":{"budget":"1","costs":["1","1","1"]}
                    """)
    void thoseWhoDoNotVoteCountAgainstAMajorityOfThosePresent(SystemName system, String fields) {
        Rules rules =
                parse(
                                system,
                                fields
                                        + ",\"approval\":{\"base\":\"PRESENT_WEIGHT\",\"comparison\":\"GT\",\"numerator\":\"1\",\"denominator\":\"2\"}")
                        .orElseThrow();
        Tally none = VotingSystem.of(system).emptyTally(3);
        Count inUrn = new Count(FIVE, 2);
        Decision won = urn("4 0 0", 1).decide(rules, none, inUrn, present(7));

        assertThat(won.verdict()).isEqualTo(Verdict.SUCCEEDED);
        assertThat(won.cast()).isEqualTo(inUrn);
        assertThat(urn("4 0 0", 1).decide(rules, none, inUrn, present(8)).verdict())
                .isEqualTo(Verdict.DEFEATED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BASIC | '' | 2 1 1 | 1 | ''
                    BASIC | '' | 2 1 1 | 0 | urn-sum
                    BASIC | '' | 2 2 1 | 1 | urn-sum
                    BASIC | '' | 3 3 -1 | 0 | urn-total
                    BASIC | '' | 0 0 0 | 6 | urn-blank
                    BASIC | '' | 3 2 | 0 | one-per-option
                    APPROVAL | '' | 5 5 5 | 0 | ''
                    APPROVAL | "method":{"seats":"2"} | 1 3 4 | 1 | ''
                    APPROVAL | "method":{"seats":"2"} | 1 2 5 | 1 | urn-total
                    APPROVAL | "method":{"seats":"2"} | 2 3 4 | 1 | urn-sum
                    SCORE | '' | 40 0 7 | 1 | ''
                    SCORE | '' | 41 0 7 | 1 | urn-total
                    STV | '' | 5 0 0 | 0 | urn-of-system
                    """)
    void totalsMustFitFiveSlips(
            SystemName system, String fields, String totals, int blank, String broken) {
        assertThat(
                        urn(totals, blank)
                                .faults(parse(system, fields).orElseThrow(), 3, FIVE)
                                .stream()
                                .map(Fault::rule)
                                .collect(Collectors.joining()))
                .isEqualTo(broken);
    }

    private static Urn urn(String totals, int blank) {
        return new Urn(
                Stream.of(totals.split(" ")).map(BigInteger::new).toList(),
                BigInteger.valueOf(blank));
    }

    private static Eligibility present(int weight) {
        return new Eligible(BigInteger.TEN, 4)
                .withAttendance(new Present(3, BigInteger.valueOf(weight)));
    }

    private static Parsed<Rules> parse(SystemName system, String fields) {
        return Rules.parseWithDefaults(system, StrictJson.parse("{" + fields + "}").orElseThrow());
    }
}
