package com.rechain.dao.user.spaces.meeting.link;

import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** New voting codes for postal letters. They are shown once: only their hashes are stored. */
@Schema(name = "LetterCodes")
public record LetterCodesView(List<Item> items) {

    /** The code for the letter of one member. */
    @Schema(name = "LetterCode")
    public record Item(UUID memberId, @Schema(examples = "7K2M-9QXD-4TBW-H3RC") String code) {

        /** Omits the code to keep it out of logs. */
        @Override
        public String toString() {
            return "Item[" + memberId + "]";
        }
    }
}
