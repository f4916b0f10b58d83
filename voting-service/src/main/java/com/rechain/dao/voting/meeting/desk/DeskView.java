package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.meeting.floor.FloorAttendance;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The members who are in, and all proxies. */
@Schema(name = "Desk")
public record DeskView(
        int journal,
        List<UUID> present,
        List<DeskProxy> proxies,
        @Nullable FloorAttendance attendance) {

    /** A proxy that is in force, or waits for a second officer. */
    public record DeskProxy(
            @Schema(description = "Names it in a confirmation") int number,
            UUID memberId,
            UUID holderId,
            UUID enteredBy,
            boolean confirmed) {
        static DeskProxy of(JournalEntry entry) {
            JournalLine line = entry.line();
            return new DeskProxy(
                    entry.number(),
                    line.memberId(),
                    entry.holderId(),
                    line.by(),
                    !entry.isPending());
        }
    }
}
