package com.rechain.dao.user.operator.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.shared.picture.PictureKey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An account as operators see it. It omits the user's email address and list of spaces. */
@Schema(name = "PlatformAccount")
public record PlatformAccountView(
        UUID id,
        @Schema(examples = "ada") String handle,
        @Schema(examples = "Ada Lovelace") String displayName,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of their picture, which is at /images/{key}")
                @Nullable String avatar,
        @Schema(
                        description =
                                "Whether the person has proved to read the mail of their address. If not, it may belong to"
                                        + " another person")
                boolean emailConfirmed,
        AccountStatus status,
        Instant createdAt,
        @Schema(description = "How many spaces the person is a member of") int spaces,
        @Schema(description = "Why the account is suspended") @Nullable Suspension suspension,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WalletView wallet) {
    /** Why, when and by whom an account was suspended. */
    @Schema(name = "Suspension")
    public record Suspension(
            @Schema(examples = "Sells watches.") String reason,
            @Schema(description = "The operator; null for an internal request")
                    @Nullable UUID suspendedBy,
            Instant suspendedAt) {}
}
