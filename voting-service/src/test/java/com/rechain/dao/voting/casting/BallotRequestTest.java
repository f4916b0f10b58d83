package com.rechain.dao.voting.casting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies that are not a valid ballot, and the rule that each breaks. */
class BallotRequestTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0         | option-of-proposal
                    4         | option-of-proposal
                    -1        | option-of-proposal
                    "1"       | integer
                    1.0       | integer
                    [1]       | integer
                    {"1":1}   | integer
                    null      | integer
                    true      | integer
                    """)
    void aWrongChoiceBreaksANamedRule(String choice, String rule) {
        Rules rules = Rules.defaultsFor(SystemName.BASIC);
        BallotRequest request =
                BallotRequest.read("{\"choice\":%s}".formatted(choice).getBytes(UTF_8));

        BallotCheck check = VotingSystem.of(rules.system()).check(request.choice(), 3, rules);

        assertThat(request.checkSecrecy(rules)).isEmpty();
        assertThat(check)
                .isInstanceOfSatisfying(
                        BallotCheck.Invalid.class,
                        invalid -> {
                            assertThat(invalid.broken().place()).isEqualTo("choice");
                            assertThat(invalid.broken().rule()).isEqualTo(rule);
                        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "1",
                "{}",
                "{\"choice\":1,}",
                "{\"choice\":1,\"choice\":1}",
                "{\"choice\":1,\"weight\":\"9\"}",
                "{\"choice\":1,\"reason\":1}",
                "{\"choice\":1,\"reason\":\"\\ud800\"}",
                "{\"choice\":1} {}"
            })
    void aBodyOfTheWrongShapeIsMalformed(String body) {
        assertMalformed(body.getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"choice":1,"reason":"Café"}      | utf-8        | The text is not UTF-8 (line 1, column 26). Save it in that encoding.
                    {“choice”:1}                      | utf-8        | The text is not UTF-8 (line 1, column 2). Save it in that encoding.
                    {"choice":1,"choice":2}           | unique-names | A name is used twice in one object: choice (line 1, column 21).
                    {"choice":1,}                     | json         | The text is not valid JSON (line 1, column 13).
                    """)
    void whatCannotBeReadIsNamedWithItsPlace(String text, String rule, String message) {
        Problem problem = assertMalformed(text.getBytes(Charset.forName("windows-1252")));

        assertThat(problem.detail()).isEqualTo(message);
        assertThat(problem.errors()).containsExactly(new FieldError("body", rule, message));
    }

    private static Problem assertMalformed(byte[] body) {
        Problem problem =
                assertThatExceptionOfType(ProblemException.class)
                        .isThrownBy(() -> BallotRequest.read(body))
                        .actual()
                        .problem();
        assertThat(problem.status()).isEqualTo(400);
        assertThat(problem.code()).isEqualTo("malformed-request");
        return problem;
    }
}
