package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A meeting's log of check-ins, check-outs and proxies in the API, in the order of entry. */
@Schema(name = "FloorJournal")
public record JournalView(List<Line> lines) {
    static JournalView of(CheckInDeskState desk) {
        return new JournalView(
                desk.entries().stream()
                        .filter(entry -> !entry.isPending())
                        .map(entry -> Line.of(entry, !desk.isStanding(entry)))
                        .toList());
    }

    /** A member has come or left, or a proxy has begun or ended. */
    @Schema(name = "FloorJournalLine")
    public record Line(
            JournalKind kind,
            UUID memberId,
            @Nullable UUID holderId,
            @Schema(description = "When it was entered") Instant at,
            @Schema(description = "When it happened, if it was entered afterwards")
                    @Nullable Instant heldAt,
            UUID by,
            @Nullable UUID confirmedBy,
            @Schema(description = "Names it in an undo") int number,
            @Schema(description = "The line does not count: it was undone, or undoes another")
                    boolean undone,
            @Schema(description = "The number of the line that this one repeats and takes back")
                    @Nullable Integer undoes,
            @Schema(description = "A postponement has taken that line back, and not an officer")
                    boolean postponed,
            @Schema(description = "The earlier meeting in which this proxy was given")
                    @Nullable UUID carriedFrom) {
        static Line of(JournalEntry entry, boolean isUndone) {
            JournalLine line = entry.line();
            return new Line(
                    JournalKind.valueOf(line.kind().name()),
                    line.memberId(),
                    line.holderId(),
                    line.at(),
                    line.heldAt(),
                    line.by(),
                    line.confirmedBy(),
                    entry.number(),
                    isUndone,
                    entry.undoes(),
                    entry.isPostponed(),
                    entry.carriedFrom());
        }
    }
}
