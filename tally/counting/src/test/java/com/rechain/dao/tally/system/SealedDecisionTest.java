package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a secret vote is decided without being decrypted. Ten voters have the weight 100. */
class SealedDecisionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    BASIC      | CAST    | 50 | {}                   | 2 | 49 | NO_QUORUM QUORUM
                    BASIC      | CAST    | 50 | {}                   | 1 | 50 | decrypted
                    BASIC      | FOR     | 50 | {}                   | 5 | 49 | NO_QUORUM QUORUM
                    BASIC      | FOR     | 50 | {}                   | 5 | 50 | decrypted
                    APPROVAL   | TURNOUT | 4  | {}                   | 3 | 90 | NO_QUORUM QUORUM
                    APPROVAL   | CAST    | 0  | {"leastBallots":"3"} | 2 | 90 | NO_QUORUM FEW_BALLOTS
                    APPROVAL   | CAST    | 0  | {"leastBallots":"3"} | 3 | 3  | decrypted
                    BASIC      | CAST    | 0  | {}                   | 0 | 0  | DEFEATED null
                    BASIC      | CAST    | 50 | {"survey":true}      | 2 | 2  | decrypted
                    BASIC      | CAST    | 0  | {"survey":true,"leastBallots":"3"} | 2 | 2 | SURVEY_DONE FEW_BALLOTS
                    OPTIMISTIC | AGAINST | 20 | {}                   | 2 | 19 | decrypted
                    OPTIMISTIC | AGAINST | 20 | {"leastBallots":"3"} | 2 | 19 | SUCCEEDED FEW_BALLOTS
                    OPTIMISTIC | AGAINST | 20 | {"leastBallots":"3"} | 2 | 20 | NO_QUORUM FEW_BALLOTS
                    """)
    void byQuorumAndLeastBallots(
            SystemName system,
            String base,
            String amount,
            String more,
            long ballots,
            long weight,
            String expected) {
        ObjectNode json =
                ((ObjectNode) StrictJson.parse(more).orElseThrow()).put("secret", "belenios-3.3.0");
        json.putObject("quorum").put("base", base).put("comparison", "GE").put("amount", amount);
        Rules rules = Rules.parseWithDefaults(system, json).orElseThrow();

        Optional<Ruling> ruling =
                SealedDecision.of(
                        rules,
                        3,
                        new Count(BigInteger.valueOf(weight), ballots),
                        new Eligible(BigInteger.valueOf(100), 10));

        assertThat(ruling.map(found -> found.verdict() + " " + found.sealed()).orElse("decrypted"))
                .isEqualTo(expected);
    }

    @Test
    void onlyASecretVoteHasALeastNumberOfBallots() {
        assertThat(
                        Rules.parseWithDefaults(
                                        SystemName.BASIC,
                                        StrictJson.parse("{\"leastBallots\":\"3\"}").orElseThrow())
                                .toString())
                .contains("least-without-secret");
    }

    @Test
    void rulesWithoutTheNewPartsKeepTheirHash() {
        String defaults =
                "{\"secret\":\"belenios-3.3.0\",\"leastBallots\":\"1\",\"oneMemberOneVote\":false}";

        assertThat(
                        Rules.parseWithDefaults(
                                        SystemName.BASIC, StrictJson.parse(defaults).orElseThrow())
                                .orElseThrow()
                                .canonical())
                .doesNotContain("leastBallots", "oneMemberOneVote");
    }
}
