package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.user.shared.picture.PictureKey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A person who is banned from a space. */
@Schema(name = "Ban")
public record BanView(
        UUID userId,
        @Schema(examples = "charles") String handle,
        @Schema(examples = "Charles Babbage") String displayName,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of their picture, which is at /images/{key}")
                @Nullable String avatar,
        @Schema(examples = "Insulted others, three times.") String reason,
        UUID bannedBy,
        Instant bannedAt) {}
