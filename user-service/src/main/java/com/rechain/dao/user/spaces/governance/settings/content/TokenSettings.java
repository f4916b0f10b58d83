package com.rechain.dao.user.spaces.governance.settings.content;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The ERC-20 token of a space. Numbers are strings, as in the JSON of voting rules. */
@Schema(description = "Only minimum, excluded and delegation can change.")
public record TokenSettings(
        @Schema(examples = "1") @NotNull String chainId,
        @Schema(examples = ChainAddresses.EXAMPLE) @NotNull String contract,
        @Schema(examples = "18") @NotNull String decimals,
        @Schema(examples = "2", description = "Balances are rounded down to so many decimals.")
                @NotNull
                String weightDecimals,
        @Schema(examples = "0", description = "The least weight that votes.")
                @NotNull
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                String minimum,
        @Schema(description = "Addresses without a vote, such as the treasury and pools.")
                @NotNull
                @Size(max = TokenRule.MOST_EXCLUDED)
                List<@NotNull String> excluded,
        @NotNull TokenDelegation delegation,
        @Schema(
                        examples = "1800",
                        description = "How long before the start of a vote balances are read.")
                @NotNull
                String leadSeconds) {

    public static TokenSettings of(TokenRule rule) {
        return new TokenSettings(
                Long.toString(rule.chainId()),
                rule.contract(),
                Integer.toString(rule.decimals()),
                Integer.toString(rule.weightDecimals()),
                rule.minimum().toString(),
                rule.excluded(),
                TokenDelegation.valueOf(rule.delegation().name()),
                Long.toString(rule.leadSeconds()));
    }

    /** Converts validated settings to a rule, with wallet addresses in canonical form. */
    public TokenRule rule() {
        return new TokenRule(
                Long.parseLong(chainId),
                contract.toLowerCase(Locale.ROOT),
                Integer.parseInt(decimals),
                Integer.parseInt(weightDecimals),
                new BigInteger(minimum),
                excluded.stream()
                        .map(address ->
                                ChainAddresses.parse(address, Long.parseLong(chainId))
                                        .orElseThrow()
                                        .hex())
                        .distinct()
                        .sorted()
                        .toList(),
                delegation.toRuleDelegation(),
                Long.parseLong(leadSeconds));
    }

    /** Returns the first error that prevents these settings from replacing {@code present}. */
    public Optional<FieldError> firstErrorReplacing(TokenSettings present) {
        return checkUnchanged("chainId", chainId, present.chainId)
                .or(() -> checkUnchanged("contract", contract, present.contract))
                .or(() -> checkUnchanged("decimals", decimals, present.decimals))
                .or(() -> checkUnchanged("weightDecimals", weightDecimals, present.weightDecimals))
                .or(() -> checkUnchanged("leadSeconds", leadSeconds, present.leadSeconds))
                .or(this::malformedAddress);
    }

    private static Optional<FieldError> checkUnchanged(
            String field, String wanted, String present) {
        return wanted.equalsIgnoreCase(present)
                ? Optional.empty()
                : Optional.of(
                        new FieldError(
                                "settings.token." + field,
                                "fixed",
                                "It cannot change, and must be " + present + "."));
    }

    private Optional<FieldError> malformedAddress() {
        for (int i = 0; i < excluded.size(); i++) {
            if (ChainAddresses.parse(excluded.get(i), Long.parseLong(chainId))
                    instanceof Parsed.Refused<Address>(List<Fault> faults)) {
                return Optional.of(
                        new FieldError(
                                "settings.token.excluded[" + i + "]",
                                faults.getFirst().rule(),
                                faults.getFirst().message()));
            }
        }
        return Optional.empty();
    }
}
