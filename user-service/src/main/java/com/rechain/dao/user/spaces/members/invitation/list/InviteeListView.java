package com.rechain.dao.user.spaces.members.invitation.list;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.imports.list.LeftOut;
import com.rechain.dao.user.spaces.imports.list.Question;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The summary of inviting many people. */
@Schema(name = "InvitationList")
public record InviteeListView(
        @Schema(examples = "298", description = "New invitations that were sent") int invited,
        @Schema(
                        examples = "4",
                        description =
                                "New members without an address of their own; only with addressless")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer added,
        @Schema(
                        examples = "2",
                        description =
                                "Members and invitees for whom something has changed; only with update")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable Integer updated,
        @Schema(examples = "1", description = "Lines whose invitation was pending already")
                int alreadyInvited,
        @Schema(examples = "1", description = "Lines that name members") int alreadyMembers,
        @Schema(
                        description =
                                "Columns that were not read. Check them: one of them may be a misspelled weight.")
                List<String> ignoredColumns,
        @Schema(description = "The rows for which no invitation was sent")
                List<LeftOut.Reason> leftOut,
        @Schema(description = "What was not certain, and how it was read. The preview tells more.")
                List<Question.Doubt> doubts) {}
