package com.rechain.dao.user.identity.account.lookup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.user.shared.picture.PictureKey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The public profile of an account. */
@Schema(name = "PublicAccount")
public record PublicAccountView(
        UUID id,
        @Schema(examples = "ada") String handle,
        @Schema(examples = "Ada Lovelace") String displayName,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of their picture, which is at /images/{key}")
                @Nullable String avatar,
        AccountStatus status,
        Instant createdAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WalletView wallet) {
    /** The tag of cache entries that show an account. */
    public static String tag(UUID id) {
        return Tags.of("person", id);
    }
}
