package com.rechain.dao.user.spaces.voting.delegation;

import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of {@code PUT /spaces/{id}/delegations}: all delegations for one scope. */
@Schema(
        description =
                "Replaces all my delegations for this scope. Without delegates they end. Weight that I do not delegate"
                        + " counts only if I vote myself.")
public record PutDelegationsRequest(
        @Schema(required = true) @NotNull @Valid ScopeView scope,
        @Schema(required = true) @NotNull @Size(max = 20) List<@NotNull @Valid Share> delegates,
        @Schema(
                        examples = "2027-01-01T00:00:00Z",
                        description = "When the delegations end. Without it they do not expire")
                @Nullable String expiresAt) {

    /** A delegate and the share of the caller's weight that they may vote with. */
    @Schema(name = "DelegationShare")
    public record Share(
            @Schema(required = true) @NotNull UUID delegateId,
            @Schema(required = true, examples = "5000", description = "Hundredths of a percent")
                    @NotNull
                    @Min(1)
                    @Max(10_000)
                    Integer basisPoints) {}

    @AssertTrue(message = "must not name a delegate twice")
    @Schema(hidden = true)
    boolean isDistinct() {
        Set<UUID> seen = new HashSet<>();
        return !complete() || delegates.stream().allMatch(share -> seen.add(share.delegateId()));
    }

    @AssertTrue(message = "must not delegate more than 10000 basis points in total")
    @Schema(hidden = true)
    boolean isAtMostTheWhole() {
        return !complete() || delegates.stream().mapToLong(Share::basisPoints).sum() <= 10_000;
    }

    /** Whether all fields are there. The constraints of the fields report missing ones. */
    private boolean complete() {
        return delegates != null
                && delegates.stream()
                        .allMatch(share ->
                                share != null
                                        && share.delegateId() != null
                                        && share.basisPoints() != null);
    }
}
