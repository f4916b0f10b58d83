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
import com.rechain.dao.voting.box.paper.SheetEdit;
import com.rechain.dao.voting.box.paper.SheetRows;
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
class SheetService {

    private final Primary primary;
    private final Invalidations invalidations;

    SheetService(Primary primary, Invalidations invalidations) {
        this.primary = primary;
        this.invalidations = invalidations;
    }

    SheetFacts read(Box box, Journal journal) {
        return primary.call(connection ->
                SheetFacts.read(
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
        SheetFacts facts = read(box, journal);
        List<FieldError> errors = new ArrayList<>();
        List<Sheet.Line> lines =
                request.rows() == null ? facts.lines() : lines(box, request.rows(), errors);
        Urn urn = request.urn() == null ? null : request.urn().toUrn();
        SheetEdit edit = SheetEdit.of(facts.sheet(), facts.lines(), lines, officer);
        Sheet edited =
                facts.sheet()
                        .editedBy(
                                officer,
                                Boolean.TRUE.equals(request.hands()),
                                urn,
                                edit.corrects());
        return SheetRefusals.unlessEditable(facts.status())
                .or(() -> SheetRefusals.unlessCurrentVersion(facts.sheet(), request.version()))
                .or(() ->
                        SheetRefusals.of(
                                errors.isEmpty() ? facts.check().draftErrors(lines, urn) : errors))
                .or(() ->
                        primary.transact(
                                connection -> store(connection, box.proposalId(), edited, edit)));
    }

    private Optional<Problem> store(
            Connection connection, UUID proposalId, Sheet edited, SheetEdit edit)
            throws SQLException {
        BoxStatus status = BoxRows.lock(connection, proposalId).orElseThrow();
        Sheet stored = SheetRows.find(connection, proposalId);
        Optional<Problem> refusal =
                SheetRefusals.unlessEditable(status)
                        .or(() -> SheetRefusals.unlessCurrentVersion(stored, edited.version() - 1));
        if (refusal.isEmpty()) {
            SheetRows.put(connection, proposalId, edited);
            SheetRows.replaceAll(connection, proposalId, edit);
            invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
        }
        return refusal;
    }

    private static List<Sheet.Line> lines(
            Box box, List<SheetRequest.SheetRowRequest> rows, List<FieldError> errors) {
        return IntStream.range(0, rows.size())
                .mapToObj(i ->
                        SheetCheck.line(
                                box,
                                rows.get(i).voterId(),
                                rows.get(i).choice(),
                                "rows[" + i + "]",
                                errors))
                .toList();
    }
}
