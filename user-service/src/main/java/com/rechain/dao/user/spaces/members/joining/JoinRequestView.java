package com.rechain.dao.user.spaces.members.joining;

import com.rechain.dao.user.shared.picture.PictureKey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to join that waits for a decision. */
@Schema(name = "JoinRequest")
public record JoinRequestView(
        UUID userId,
        @Schema(examples = "ada") String handle,
        @Schema(examples = "Ada Lovelace") String displayName,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of their picture, which is at /images/{key}")
                @Nullable String avatar,
        @Schema(examples = "I live on the third floor.") String message,
        Instant askedAt) {}
