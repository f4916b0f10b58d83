package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.meeting.desk.journal.JournalAction;
import com.rechain.dao.voting.meeting.register.FloorAttendance;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The state of a meeting's check-in desk: the checked-in members, and all proxies.
 *
 * @param journal the number of entries in the attendance log
 */
@Schema(name = "Desk")
public record DeskView(
        int journal,
        List<UUID> present,
        List<DeskProxy> proxies,
        @Nullable FloorAttendance attendance,
        List<DeskCorrection> corrections,
        @Schema(
                        description =
                                "The last act for each of the members whom entries have concerned last")
                List<DeskLastAct> recent,
        @Schema(description = "Null unless a vote of a live meeting waits for its outcome")
                @Nullable DeskLatecomers latecomers) {

    /**
     * The members who checked in or gave a proxy after a vote opened, and so do not count in it.
     */
    public record DeskLatecomers(UUID proposalId, List<UUID> memberIds) {}

    /** The latest change to a member's attendance or proxy, which an officer can undo. */
    public record DeskLastAct(
            @Schema(description = "Names it in an undo") int number,
            JournalKind kind,
            UUID memberId,
            @Schema(description = "The only person who can undo it; null if any officer can")
                    @Nullable UUID onlyBy,
            @Schema(description = "Whether it has discarded a correction of this kind")
                    boolean discards) {
        static DeskLastAct of(JournalAction act) {
            JournalEntry main = act.main();
            return new DeskLastAct(
                    main.number(),
                    JournalKind.valueOf(main.line().kind().name()),
                    act.memberId(),
                    act.onlyBy(),
                    main.isPending() && main.correction() != null && !main.isCorrection());
        }
    }

    /**
     * A backdated entry or an undo that would change a vote, and so needs the confirmation of a
     * second officer.
     */
    public record DeskCorrection(
            @Schema(description = "Names it in a confirmation") int number,
            JournalKind kind,
            UUID memberId,
            Instant heldAt,
            UUID enteredBy,
            @Nullable UUID holderId,
            @Schema(description = "The number of the entry that it would undo")
                    @Nullable Integer undoes) {
        static DeskCorrection of(JournalEntry entry) {
            JournalLine line = entry.line();
            return new DeskCorrection(
                    entry.number(),
                    JournalKind.valueOf(line.kind().name()),
                    line.memberId(),
                    line.effectiveAt(),
                    line.by(),
                    line.holderId(),
                    entry.undoes());
        }
    }

    /** A proxy that is in force, or waits for a second officer. */
    public record DeskProxy(
            @Schema(description = "Names it in a confirmation") int number,
            UUID memberId,
            UUID holderId,
            UUID enteredBy,
            boolean confirmed,
            @Schema(description = "When it was given, if it was entered afterwards")
                    @Nullable Instant heldAt) {
        static DeskProxy of(JournalEntry entry) {
            JournalLine line = entry.line();
            return new DeskProxy(
                    entry.number(),
                    line.memberId(),
                    entry.holderId(),
                    line.by(),
                    !entry.isPending(),
                    line.heldAt());
        }
    }
}
