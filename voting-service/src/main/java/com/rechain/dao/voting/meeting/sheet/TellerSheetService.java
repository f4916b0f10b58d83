package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.meeting.Journal;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.TellerSheetEdit;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** Reads and edits sheets, the tellers' records of paper ballots. */
@ApplicationScoped
class TellerSheetService {

    private final Primary primary;
    private final Invalidations invalidations;

    TellerSheetService(Primary primary, Invalidations invalidations) {
        this.primary = primary;
        this.invalidations = invalidations;
    }

    TellerSheetFacts read(Box box, Journal journal) {
        return primary.call(connection ->
                TellerSheetFacts.read(
                        connection,
                        box,
                        BoxRows.status(connection, box.proposalId()).orElseThrow(),
                        journal));
    }

    /**
     * Saves an edit. Validates before taking the lock, which blocks ballots; confirming validates
     * again.
     */
    Optional<Problem> save(Box box, Journal journal, UUID officer, SheetRequest request) {
        TellerSheetFacts facts = read(box, journal);
        List<FieldError> errors = new ArrayList<>();
        List<Sheet.Line> lines =
                request.rows() == null ? facts.lines() : lines(box, request.rows(), errors);
        Urn urn = request.urn() == null ? null : request.urn().toUrn();
        TellerSheetEdit edit = TellerSheetEdit.of(facts.sheet(), facts.lines(), lines, officer);
        Sheet edited =
                facts.sheet()
                        .editedBy(
                                officer,
                                Boolean.TRUE.equals(request.hands()),
                                urn,
                                edit.corrects());
        return TellerSheetRefusals.unlessEditable(facts.status())
                .or(() ->
                        TellerSheetRefusals.unlessCurrentVersion(facts.sheet(), request.version()))
                .or(() ->
                        TellerSheetRefusals.unlessValid(
                                errors.isEmpty() ? facts.check().draftErrors(lines, urn) : errors))
                .or(() ->
                        primary.transact(
                                connection -> store(connection, box.proposalId(), edited, edit)));
    }

    private Optional<Problem> store(
            Connection connection, UUID proposalId, Sheet edited, TellerSheetEdit edit)
            throws SQLException {
        BoxStatus status = BoxRows.lock(connection, proposalId).orElseThrow();
        Sheet stored = TellerSheetRows.find(connection, proposalId);
        Optional<Problem> refusal =
                TellerSheetRefusals.unlessEditable(status)
                        .or(() ->
                                TellerSheetRefusals.unlessCurrentVersion(
                                        stored, edited.version() - 1));
        if (refusal.isEmpty()) {
            TellerSheetRows.put(connection, proposalId, edited);
            TellerSheetRows.replaceAll(connection, proposalId, edit);
            invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
        }
        return refusal;
    }

    private static List<Sheet.Line> lines(
            Box box, List<SheetRequest.SheetRowRequest> rows, List<FieldError> errors) {
        return IntStream.range(0, rows.size())
                .mapToObj(i ->
                        TellerSheetCheck.line(
                                box,
                                rows.get(i).voterId(),
                                rows.get(i).choice(),
                                "rows[" + i + "]",
                                errors))
                .toList();
    }
}
