package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.ObjectReader;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the ERC-20 part of the rules ({@link TokenRule}), and checks that the rest fits. */
final class TokenRuleReader {

    private static final Pattern ADDRESS = Pattern.compile("0x[0-9a-f]{40}");
    private static final String ADDRESS_EXPECTED =
            "An address is expected: 0x and 40 hexadecimal digits in lower case.";

    /** Wallets store the chain id as a JavaScript number. */
    private static final long MOST_CHAIN_ID = (1L << 53) - 1;

    private static final long MOST_LEAD_SECONDS = Duration.ofDays(366).toSeconds();

    private TokenRuleReader() {}

    static Optional<TokenRule> read(ObjectReader reader) {
        reader.only(
                "chainId",
                "contract",
                "decimals",
                "weightDecimals",
                "minimum",
                "excluded",
                "delegation",
                "leadSeconds");
        long decimals =
                reader.whole("decimals", 0, TokenRule.MOST_DECIMALS)
                        .orElse((long) TokenRule.MOST_DECIMALS);
        long mostKept = Math.min(decimals, TokenRule.MOST_WEIGHT_DECIMALS);
        TokenRule rule =
                new TokenRule(
                        reader.whole("chainId", 1, MOST_CHAIN_ID).orElse(0L),
                        reader.text("contract")
                                .map(text -> address(reader, "contract", text))
                                .orElse(""),
                        (int) decimals,
                        reader.whole("weightDecimals", 0, mostKept).orElse(0L).intValue(),
                        reader.decimal("minimum").orElse(BigInteger.ZERO),
                        excluded(reader),
                        reader.coded("delegation", TokenRule.Delegation.class)
                                .orElse(TokenRule.Delegation.NONE),
                        reader.whole("leadSeconds", 0, MOST_LEAD_SECONDS).orElse(0L));
        return reader.isFaultless() ? Optional.of(rule) : Optional.empty();
    }

    static void checkFit(Rules rules, ObjectReader reader) {
        TokenRule token = rules.token();
        if (token == null) {
            return;
        }
        if (!rules.delegation().equals(token.delegationRule()) || rules.mostOwners() > 0) {
            reader.fault(
                    "delegation",
                    "delegation-of-token",
                    "The token decides who delegates. Use depth \"%d\", and leave out cap and mostOwners."
                            .formatted(token.delegationRule().depth()));
        }
        refuse(reader, "oneMemberOneVote", rules.oneMemberOneVote());
        refuse(reader, "inviteesEligible", rules.inviteesEligible());
        refuse(reader, "paper", rules.allowsPaper());
        if (rules.countsPresent()) {
            reader.fault(
                    "token",
                    "not-with-token",
                    "Token holders have no meetings, so neither the quorum nor the majority can count those present.");
        }
    }

    private static void refuse(ObjectReader reader, String field, boolean isSet) {
        if (isSet) {
            reader.fault(
                    field,
                    "not-with-token",
                    "Only holders vote here, with their balances and their wallets. Leave this field out.");
        }
    }

    private static List<String> excluded(ObjectReader reader) {
        List<String> excluded = reader.texts("excluded");
        if (excluded.size() > TokenRule.MOST_EXCLUDED) {
            reader.fault(
                    "excluded",
                    "size",
                    "At most %d addresses can be excluded.".formatted(TokenRule.MOST_EXCLUDED));
            return List.of();
        }
        for (int i = 0; i < excluded.size(); i++) {
            address(reader, "excluded[" + i + "]", excluded.get(i));
        }
        return excluded;
    }

    private static String address(ObjectReader reader, String field, String text) {
        if (!ADDRESS.matcher(text).matches()) {
            reader.fault(field, "address", ADDRESS_EXPECTED);
        }
        return text;
    }
}
