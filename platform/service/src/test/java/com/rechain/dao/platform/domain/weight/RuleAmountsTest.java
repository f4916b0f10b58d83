package com.rechain.dao.platform.domain.weight;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.domain.weight.RuleAmounts.Conversion;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RuleAmountsTest {
    private static final String RULES =
            """
            {"quorum":{"base":"CAST","amount":"1%1$s"},"minimumApproval":{"amount":"2%1$s"},
             "ending":{"superQuorum":{"amount":"3%1$s"}},"delegation":{"cap":{"amount":"4%1$s"}},
             "defaultOption":{"quorum":{"amount":"5%1$s"}},"method":{"budget":"6"}}
            """;
    private static final String ROOTS =
            "{\"defaultOption\":{\"quorum\":{\"roots\":{\"numerator\":\"%d\",\"denominator\":\"%d\"}}}}";

    @Test
    void everyAmountOfWeightIsConverted() throws IOException {
        assertThat(RuleAmounts.inRules(json(RULES.formatted(""))).convert(0, 2))
                .isEqualTo(new Conversion.Converted(json(RULES.formatted("00"))));
    }

    @Test
    void anAmountThatWouldBeLostIsNamed() throws IOException {
        assertThat(
                        RuleAmounts.inSettings(
                                        json("{\"defaultRules\":" + RULES.formatted("0") + "}"))
                                .convert(2, 0))
                .isEqualTo(new Conversion.Unfit("defaultRules.quorum.amount"));
    }

    @Test
    void peopleAndZeroAreNoAmounts() throws IOException {
        assertThat(
                        RuleAmounts.inRules(
                                        json(
                                                "{\"quorum\":{\"base\":\"TURNOUT\",\"amount\":\"7\"},\"minimumApproval\":{\"amount\":\"0\"}}"))
                                .isEmpty())
                .isTrue();
    }

    @Test
    void aQuorumOfRootsNeedsTheSameAmount() throws IOException {
        JsonNode whole = json(ROOTS.formatted(3, 2));
        JsonNode tenths = json(ROOTS.formatted(9_486_831, 2_000_000));

        assertThat(RuleAmounts.inRules(whole).convert(0, 2))
                .isEqualTo(new Conversion.Converted(json(ROOTS.formatted(15, 1))));
        assertThat(RuleAmounts.inRules(whole).convert(0, 1))
                .isEqualTo(new Conversion.Converted(tenths));
        assertThat(RuleAmounts.inRules(tenths).convert(1, 0))
                .isEqualTo(new Conversion.Converted(whole));
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text);
    }
}
