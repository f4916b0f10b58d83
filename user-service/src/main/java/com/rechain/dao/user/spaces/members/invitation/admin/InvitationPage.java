package com.rechain.dao.user.spaces.members.invitation.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** One page of the invitations of a space. */
@Schema(name = "PageInvitationView")
@JsonInclude(JsonInclude.Include.ALWAYS)
record InvitationPage(
        List<InvitationView> items,
        @Nullable String nextCursor,
        @Schema(description = "Of all invitations of the space, whatever the page shows")
                InvitationCounts counts) {
    InvitationPage {
        items = List.copyOf(items);
    }
}
