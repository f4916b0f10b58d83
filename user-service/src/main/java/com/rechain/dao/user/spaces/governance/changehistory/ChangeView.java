package com.rechain.dao.user.spaces.governance.changehistory;

import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An entry of the change log in API responses. */
@Schema(name = "ChangeEntry")
record ChangeView(
        UUID id,
        ChangeKind kind,
        Instant changedAt,
        @Schema(description = "Who changed it, unless a proposal did") @Nullable UUID changedBy,
        @Schema(description = "The proposal that changed it") @Nullable UUID proposalId,
        @Schema(description = "Whose weight or role it is") @Nullable UUID userId,
        @Schema(
                        examples = "1250",
                        description =
                                "A weight, a role, a version of the settings, a visibility, a way to join, or the id of an invitation whose address was corrected. Null if the person joined by this change")
                @Nullable String before,
        @Schema(
                        examples = "5",
                        description =
                                "For ADDRESSLESS: ADDED, FROM_INVITATION, RENAMED, READDRESSED, ERASED, INVITED, TAKEN_OVER or MOVED. For LETTER_CODE: PRINTED or REPRINTED")
                String after,
        @Schema(description = "The decimals that weights had then") int weightDecimals,
        @Nullable String weightUnit,
        @Schema(description = "For RULES: the settings of both versions") @Nullable Rules rules) {

    /** The settings before and after a change. */
    @Schema(name = "ChangedRules")
    record Rules(Settings before, Settings after) {}
}
