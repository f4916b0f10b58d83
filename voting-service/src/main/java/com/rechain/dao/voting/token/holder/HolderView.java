package com.rechain.dao.voting.token.holder;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.tally.rules.TokenRule.Unlisted;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The weight and delegate of a wallet address in a vote of token holders. */
@Schema(name = "HolderStanding")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record HolderView(
        String address,
        @Schema(description = "The id of the address, with or without an account") UUID voterId,
        ElectorateBlock block,
        @Schema(ref = "WholeNumber") String ownWeight,
        @Schema(
                        ref = "WholeNumber",
                        description =
                                "The weight of its ballot now; while the vote is hidden, the weight at the start")
                String weight,
        @Schema(description = "The address that votes with ownWeight unless the holder does")
                @Nullable String delegate,
        @Schema(
                        pattern = "^[0-9]+$",
                        description =
                                "The balance at the block, in the token's smallest unit; null if the address is in the electorate, or if the balance cannot be looked up")
                @Nullable String balance,
        @Schema(description = "Why the address is not in the electorate; null if balance is")
                @Nullable Unlisted reason,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable DelegateBallot delegateBallot) {

    /** The current ballot of a holder's delegate. */
    @Schema(description = "Missing in a secret vote, and while ballots are hidden")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record DelegateBallot(
            @Schema(examples = "Against") String choiceText, @Nullable String reason) {}
}
