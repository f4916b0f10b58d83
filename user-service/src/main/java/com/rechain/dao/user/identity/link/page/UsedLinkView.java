package com.rechain.dao.user.identity.link.page;

import com.rechain.dao.user.identity.link.LinkKind;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The response after a mail link was used. */
@Schema(name = "UsedLink")
public record UsedLinkView(
        LinkKind kind,
        @Schema(description = "What it was about, such as an invitation")
                @Nullable UUID subjectId) {}
