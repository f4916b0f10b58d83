package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A secret link by which an auditor reads results without an account. */
@Schema(name = "AuditorLink")
@JsonInclude(JsonInclude.Include.ALWAYS)
public record AuditorLinkView(
        @Schema(description = "Null if the vote has no link") @Nullable Instant expiresAt,
        @Schema(
                        description =
                                "The link without the platform's address; only in the answer that makes it")
                @Nullable String path) {
    /** Omits the path, so that its secret is never logged. */
    @Override
    public String toString() {
        return "AuditorLinkView[" + expiresAt + "]";
    }
}
