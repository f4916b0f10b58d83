package com.rechain.dao.tally.secret;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.system.Score;
import com.rechain.dao.tally.system.SummedSystem;
import com.rechain.dao.tally.system.VotingSystem;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A secret vote is decided like the same open one, and only rules that allow this can be secret.
 */
class SecretVoteTest {
    private static final Eligible ALL = new Eligible(BigInteger.valueOf(5_000_000), 9);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BASIC         | {"quorum":{"base":"TURNOUT","comparison":"GE","amount":"3"}} | 1;2;3
                    OPTIMISTIC    | {}                                                           | 1;2;2
                    SINGLE_CHOICE | {}                                                           | 3;1;3
                    APPROVAL      | {}                                                           | [1,2,3];[2];[3]
                    APPROVAL      | {"method":{"none":true}}                                     | [1,3];[];[3]
                    APPROVAL      | {"method":{"none":true,"seats":"2"}}                         | [1,3];[];[2]
                    BUDGET        | {"method":{"budget":"5","costs":["2","3","4"],"mostApprovals":"2"}} | [1,3];[2];[3]
                    SCORE         | {"method":{"most":"3"}}                                      | {"1":3};{"2":1,"3":2};{"1":1}
                    """)
    void theDecryptedTotalsDecideLikeTheBallots(SystemName name, String rules, String choices)
            throws IOException {
        HeldElection held = new HeldElection(name, rules, 3, false);
        VotingSystem system = VotingSystem.of(name);
        Tally open = system.emptyTally(3);
        Iterator<Long> weights = List.of(1L, 1_250L, 4_000_000L).iterator();
        for (String choice : choices.split(";", -1)) {
            long weight = weights.next();
            held.cast(choice, weight);
            open.add(held.choice(choice), BigInteger.valueOf(weight));
        }

        PublicData data = held.check(held.tally(), held.parts(), held.totals());

        assertThat(
                        SummedSystem.of(held.vote.rules())
                                .decide(
                                        held.vote.sums(data.totals(), data.tally().cast()),
                                        held.vote.rules(),
                                        ALL))
                .isEqualTo(system.decide(open, 3, held.vote.rules(), ALL));
    }

    @Test
    void aVoteWithoutBallotsHasTotalsOfZero() throws IOException {
        HeldElection held = new HeldElection(SystemName.BASIC, "{}", 2, false);

        assertThat(held.check(held.tally(), held.parts(), held.totals()).totals())
                .containsExactly(BigInteger.ZERO, BigInteger.ZERO);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    STV      | {}                           | secret-of-system
                    WEIGHTED | {}                           | secret-of-system
                    BASIC    | {"visibility":"PUBLIC_LIVE"} | secret-is-hidden
                    BASIC    | {"changeOfVote":"NONE","delegation":{"depth":"0"},"ending":{"early":true}} | early-end-of-secret
                    BASIC    | {"quorum":{"base":"FOR","comparison":"GE","amount":"3"},"ending":{"extensionSeconds":"60"}} | extension-of-secret
                    """)
    void rulesThatNeedMoreThanTotalsAreRefused(SystemName system, String rules, String rule) {
        assertThat(((Parsed.Refused<Rules>) HeldElection.secret(system, rules)).faults())
                .extracting(Fault::rule)
                .containsExactly(rule);
    }

    @Test
    void aBallotHasAtMostAHundredAnswers() {
        Rules rules =
                HeldElection.secret(SystemName.SCORE, "{\"method\":{\"most\":\"9\"}}")
                        .orElseThrow();

        assertThat(new Score().checkOptions(10, rules)).isInstanceOf(Parsed.Accepted.class);
        assertThat(((Parsed.Refused<Integer>) new Score().checkOptions(11, rules)).faults())
                .extracting(Fault::rule)
                .containsExactly("secret-size");
    }
}
