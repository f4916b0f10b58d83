package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The choices from one member's paper letter in a postal meeting. Secret votes are left out. */
public record PaperLetter(UUID memberId, List<LetterChoice> choices) {

    /** A vote in which the member is eligible. */
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record LetterChoice(
            UUID proposalId,
            @JsonRawValue @Schema(ref = "Choice") @Nullable String choice,
            @Schema(
                            description =
                                    "Whether the member has a ballot of their own, which counts instead")
                    boolean setAside,
            boolean editable) {}
}
