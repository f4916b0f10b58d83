package com.rechain.dao.voting.meeting.register;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.QuorumRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten members have a weight of 41. */
class QuorumNeedTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    PRESENT        | GE | "numerator":"1","denominator":"2" | 0 | PEOPLE 5
                    PRESENT        | GT | "numerator":"1","denominator":"2" | 0 | PEOPLE 6
                    TURNOUT        | GE | "numerator":"1","denominator":"3" | 0 | IN_PERSON 4
                    PRESENT_WEIGHT | GE | "numerator":"1","denominator":"2" | 0 | WEIGHT 21
                    CAST           | GE | "amount":"250"                    | 2 | WEIGHT 3
                    CAST           | GT | "amount":"3"                      | -1 | WEIGHT 31
                    CAST           | GE | "amount":"0"                      | 0 | none
                    """)
    void isTheSmallestAttendanceThatPasses(
            String base, String comparison, String threshold, int shift, String expected) {
        String json =
                "{\"quorum\":{\"base\":\"%s\",\"comparison\":\"%s\",%s}}"
                        .formatted(base, comparison, threshold);
        QuorumRule rule =
                Rules.parseWithDefaults(SystemName.BASIC, StrictJson.parse(json).orElseThrow())
                        .orElseThrow()
                        .quorum();

        assertThat(
                        QuorumNeed.of(rule, new Eligible(BigInteger.valueOf(41), 10), shift)
                                .map(need -> need.measure() + " " + need.least())
                                .orElse("none"))
                .isEqualTo(expected);
    }
}
