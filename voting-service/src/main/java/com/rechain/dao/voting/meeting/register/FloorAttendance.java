package com.rechain.dao.voting.meeting.register;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** How many members are at the meeting now. People without weight are not counted. */
public record FloorAttendance(
        @Schema(description = "The members who are present or represented") long people,
        long inPerson,
        long represented,
        @Schema(ref = "WholeNumber") String weight,
        @Schema(description = "All who may vote, including invitees") long members,
        @Schema(ref = "WholeNumber") String totalWeight,
        int weightDecimals,
        @Nullable String weightUnit,
        @Schema(
                        description =
                                "Whether they are enough for the meeting's quorum; null if it has none")
                @Nullable Boolean quorumReached,
        @Schema(description = "What the meeting's quorum needs; null if it has none")
                @Nullable QuorumNeed quorum) {}
