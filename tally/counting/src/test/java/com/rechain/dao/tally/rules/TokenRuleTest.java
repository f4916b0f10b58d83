package com.rechain.dao.tally.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A token's rule gives weights and delegates, and is part of the hashed rules. */
class TokenRuleTest {

    private static final String ADA = "0x" + "a".repeat(40);
    private static final String BOB = "0x" + "b".repeat(40);
    private static final String POOL = "0x" + "c".repeat(40);
    private static final String TREASURY = "0x" + "d".repeat(40);
    private static final TokenRule RULE = rule(TokenRule.Delegation.TOKEN);

    @ParameterizedTest
    @CsvSource({
        "0, 0, NO_BALANCE",
        "99, 0, BELOW_MINIMUM",
        "499, 0, BELOW_MINIMUM",
        "500, 5,",
        "699, 6,"
    })
    void aBalanceIsRoundedDown(BigInteger balance, BigInteger weight, TokenRule.Unlisted why) {
        assertThat(RULE.listedWeight(ADA, balance)).isEqualTo(weight);
        assertThat(RULE.whyUnlisted(ADA, balance)).isEqualTo(Optional.ofNullable(why));
        assertThat(RULE.whyUnlisted(POOL, balance)).contains(TokenRule.Unlisted.EXCLUDED);
    }

    @Test
    void weightFlowsOnlyToAnotherAddressThatCanVote() {
        assertThat(RULE.delegateOf(ADA, BOB)).contains(BOB);
        assertThat(Arrays.asList(null, ADA, POOL, TREASURY, "0x" + "0".repeat(40)))
                .allSatisfy(named -> assertThat(RULE.delegateOf(ADA, named)).isEmpty());
        assertThat(rule(TokenRule.Delegation.NONE).delegateOf(ADA, BOB)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1e27, 18, 2", "1.1e27, 18, 1", "1e33, 18, 0", "1000, 2, 2", "1, 24, 18"})
    void theSupplyKeepsAsManyDecimalsAsFit(BigDecimal supply, int decimals, int kept) {
        assertThat(TokenRule.weightDecimalsFor(supply.toBigInteger(), decimals)).isEqualTo(kept);
    }

    @ParameterizedTest
    @EnumSource
    void theRulesKeepTheirToken(TokenRule.Delegation delegation) {
        Rules rules =
                Rules.parseWithDefaults(SystemName.BASIC, withToken(rule(delegation)))
                        .orElseThrow();

        assertThat(Rules.parse(rules.canonical()).orElseThrow().token())
                .isEqualTo(rule(delegation));
        assertThat(rules.canonical()).contains(POOL + "\",\"" + TREASURY);
        assertThat(rules.delegation().depth())
                .isEqualTo(delegation == TokenRule.Delegation.TOKEN ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"token":{"chainId":"0"}}                         | token.chainId
                    {"token":{"contract":"0xAB"}}                     | token.contract
                    {"token":{"weightDecimals":"4"}}                  | token.weightDecimals
                    {"token":{"excluded":["pool"]}}                   | token.excluded[2]
                    {"token":{"excluded":[1]}}                        | token.excluded
                    {"token":{"delegation":"REGISTRY"}}               | token.delegation
                    {"token":{"node":"x"}}                            | token.node
                    {"delegation":{"depth":"2"}}                      | delegation
                    {"delegation":{"depth":"1","cap":{"amount":"1"}}} | delegation
                    {"oneMemberOneVote":true}                         | oneMemberOneVote
                    {"inviteesEligible":true}                         | inviteesEligible
                    {"paper":true}                                    | paper
                    """)
    void aFaultNamesItsField(String change, String place) throws IOException {
        JsonNode given = new ObjectMapper().readerForUpdating(withToken(RULE)).readValue(change);

        assertThat(
                        ((Parsed.Refused<Rules>) Rules.parseWithDefaults(SystemName.BASIC, given))
                                .faults())
                .map(Fault::place)
                .containsExactly(place);
    }

    private static ObjectNode withToken(TokenRule rule) {
        return JsonNodeFactory.instance.objectNode().set("token", rule.toJson());
    }

    private static TokenRule rule(TokenRule.Delegation delegation) {
        return new TokenRule(
                1,
                "0x" + "e".repeat(40),
                3,
                1,
                BigInteger.valueOf(5),
                List.of(TREASURY, POOL),
                delegation,
                1800);
    }
}
