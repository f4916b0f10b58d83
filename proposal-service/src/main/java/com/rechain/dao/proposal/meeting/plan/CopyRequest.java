package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.MeetingOrigin.CopyKind;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A request to copy a meeting: plainly, for its undecided items, or as a practice meeting. */
@Schema(name = "MeetingCopyRequest")
public record CopyRequest(
        @Schema(description = "By default, COPY.") @Nullable CopyKind kind,
        @Schema(
                        description =
                                "Whether the proxies are carried over. By default they are for a second meeting, and if the meeting was called off.")
                @Nullable Boolean proxies) {}
