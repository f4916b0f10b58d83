package com.rechain.dao.user.spaces.core.space.founding;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The ERC-20 token of a new space. */
@Schema(name = "NewSpaceToken")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TokenRequest(
        @Schema(required = true, examples = "1") @NotNull Long chainId,
        @Schema(required = true, examples = ChainAddresses.EXAMPLE) @NotNull String contract,
        @Schema(
                        examples = "0",
                        description =
                                "The least weight that votes, with the token's weightDecimals")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String minimum,
        @Schema(
                        description =
                                "Addresses without a vote, such as the treasury and pools. By default the burn address 0x…dead and the token's own contract")
                @Size(max = TokenRule.MOST_EXCLUDED)
                @Nullable List<@NotNull String> excluded,
        @Schema(description = "By default TOKEN if the contract knows delegation")
                @Nullable TokenDelegation delegation,
        @Schema(
                        examples = "1000",
                        description =
                                "The weight that a follower needs to publish, with the token's weightDecimals. By default 1")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String proposalThreshold) {}
