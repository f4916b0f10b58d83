package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.JournalLine;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The journal of a meeting, in the order of entry. */
@Schema(name = "FloorJournal")
public record JournalView(List<Line> lines) {
    static JournalView of(Journal journal) {
        return new JournalView(journal.lines().stream().map(Line::of).toList());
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
            @Nullable UUID confirmedBy) {
        static Line of(JournalLine line) {
            return new Line(
                    JournalKind.valueOf(line.kind().name()),
                    line.memberId(),
                    line.holderId(),
                    line.at(),
                    line.heldAt(),
                    line.by(),
                    line.confirmedBy());
        }
    }
}
