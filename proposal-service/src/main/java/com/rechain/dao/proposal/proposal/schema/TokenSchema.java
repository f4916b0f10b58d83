package com.rechain.dao.proposal.proposal.schema;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The ERC-20 token in the rules of a vote, for the OpenAPI document only. */
@Schema(
        name = "TokenRule",
        requiredProperties = {
            "chainId",
            "contract",
            "decimals",
            "weightDecimals",
            "minimum",
            "excluded",
            "delegation",
            "leadSeconds"
        },
        description =
                "The token whose holders vote. Publishing takes it from the settings of the space; authors cannot choose it.")
public record TokenSchema(
        @Schema(pattern = RulesSchema.NUMBER) String chainId,
        @Schema(pattern = "^0x[0-9a-f]{40}$") String contract,
        @Schema(pattern = RulesSchema.NUMBER) String decimals,
        @Schema(
                        pattern = RulesSchema.NUMBER,
                        description = "Balances are rounded down to so many decimals.")
                String weightDecimals,
        @Schema(pattern = RulesSchema.NUMBER, description = "The least weight that has a vote.")
                String minimum,
        @Schema(description = "Addresses without a vote, such as a treasury.")
                List<String> excluded,
        @Schema(
                        enumeration = {"NONE", "TOKEN"},
                        description = "TOKEN counts the delegations in the token's contract.")
                String delegation,
        @Schema(
                        pattern = RulesSchema.NUMBER,
                        description =
                                "The vote's block is the last one that is at least so much older than its start.")
                String leadSeconds) {}
