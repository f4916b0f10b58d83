package com.rechain.dao.user.spaces.token;

import com.rechain.dao.user.chain.BlockView;
import com.rechain.dao.user.chain.ChainAddresses;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A wallet address in the newest balance snapshot of a space's ERC-20 token. */
@Schema(name = "SpaceHolder")
record HolderView(
        @Schema(examples = ChainAddresses.EXAMPLE) String address,
        @Schema(description = "The id of its account, which need not exist") UUID userId,
        @Schema(
                        examples = "250",
                        description =
                                "The own weight; 0 if the address is excluded or below the minimum")
                String weight,
        @Schema(description = "In the smallest unit of the token") String balance,
        @Schema(description = "The address that this weight flows to") @Nullable String delegate,
        BlockView block) {}
