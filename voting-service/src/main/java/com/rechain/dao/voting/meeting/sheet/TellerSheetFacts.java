package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.attendance.MeetingVoterRoll;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.SheetCorrectionRows;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored sheet (the tellers' record of paper ballots), with the data to check it against.
 *
 * @param confirmedBy null until the sheet is confirmed
 * @param tooFewOnline whether a secret vote has too few online ballots to be decrypted
 */
record TellerSheetFacts(
        BoxStatus status,
        Sheet sheet,
        List<Sheet.Line> lines,
        List<Sheet.Correction> corrections,
        @Nullable UUID confirmedBy,
        boolean tooFewOnline,
        TellerSheetCheck check) {

    /** Reads the version before the rows, so that it is never newer than the rows shown. */
    static TellerSheetFacts read(Connection connection, Box box, BoxStatus status, Journal journal)
            throws SQLException {
        Sheet sheet = TellerSheetRows.find(connection, box.proposalId());
        List<Sheet.Line> lines = TellerSheetRows.lines(connection, box.proposalId());
        MeetingVoterRoll roll = MeetingVoterRoll.read(connection, box).forPaper();
        Optional<ConfirmedTellerSheet> confirmed =
                TellerSheetRefusals.isFinal(status)
                        ? ConfirmedTellerSheet.find(connection, box)
                        : Optional.empty();
        Set<UUID> voted = new HashSet<>(roll.voted());
        confirmed.ifPresent(logged -> logged.voters().forEach(voted::remove));
        boolean isPostal = Objects.requireNonNull(box.meeting()).form() == MeetingForm.POSTAL;
        return new TellerSheetFacts(
                status,
                sheet,
                lines,
                sheet.isCorrected()
                        ? SheetCorrectionRows.findAll(connection, box.proposalId())
                        : List.of(),
                confirmed.map(ConfirmedTellerSheet::confirmedBy).orElse(null),
                UrnCount.hasTooFewOnline(connection, box),
                new TellerSheetCheck(
                        box,
                        roll.ownWeights(),
                        roll.flows(),
                        voted,
                        isPostal
                                ? roll.ownWeights().keySet()
                                : MeetingVoterRoll.checkedInDuring(box, status, journal)));
    }

    /** The error if the sheet cannot be handed over or confirmed as it is. */
    Optional<Problem> unlessComplete() {
        return TellerSheetRefusals.unlessAwaited(status)
                .or(() -> TellerSheetRefusals.unlessDecryptable(tooFewOnline))
                .or(() ->
                        TellerSheetRefusals.unlessValid(check.completeErrors(lines, sheet.urn())));
    }

    /** Whether all its rows were removed. Handing it over then asks to count without paper. */
    boolean isEmptied() {
        return lines.isEmpty() && sheet.isCorrected();
    }

    /** The voters on the sheet whose own ballot counts instead. */
    List<UUID> setAside() {
        return lines.stream().map(Sheet.Line::voterId).filter(check.voted()::contains).toList();
    }

    /** The voters who have ever had a row, except for {@code kept}. */
    Set<UUID> rowsOtherThan(Collection<UUID> kept) {
        Set<UUID> voters = new HashSet<>();
        lines.forEach(line -> voters.add(line.voterId()));
        corrections.forEach(correction -> voters.add(correction.voterId()));
        kept.forEach(voters::remove);
        return voters;
    }
}
