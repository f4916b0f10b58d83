package com.rechain.dao.user.operator.overview;

import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The totals of the platform, and the state of its chains. */
@Schema(name = "PlatformOverview")
public record OverviewView(
        long activeAccounts,
        long suspendedAccounts,
        long spaces,
        long publicSpaces,
        List<ChainState> chains) {
    /** A chain and its newest block. */
    @Schema(name = "ChainState")
    public record ChainState(
            @Schema(examples = "1") long id,
            @Schema(examples = "Ethereum") String name,
            @Schema(description = "The time of the newest block; null if no node answers")
                    @Nullable Instant latestBlockAt) {}
}
