package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import com.rechain.dao.voting.box.paper.Sheet;
import com.rechain.dao.voting.box.paper.TellerSheetEdit;
import com.rechain.dao.voting.box.paper.TellerSheetRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Enters a member's paper letter in a postal meeting: one row on each vote's sheet, which is the
 * tellers' record of paper ballots.
 */
@ApplicationScoped
class PaperLetters {

    private final Primary primary;
    private final BallotBoxes boxes;
    private final InviteeService invitees;

    PaperLetters(Primary primary, BallotBoxes boxes, InviteeService invitees) {
        this.primary = primary;
        this.boxes = boxes;
        this.invitees = invitees;
    }

    /** A row to store, and the row that the officer last saw (null if the request omits it). */
    private record Change(Sheet.Line line, Sheet.@Nullable Line read) {
        boolean overwrites(@Nullable String stored) {
            return read != null
                    && !Objects.equals(stored, read.choice())
                    && !Objects.equals(stored, line.choice());
        }
    }

    PaperLetter read(Meeting meeting, UUID memberId) {
        return new PaperLetter(
                memberId,
                votes(meeting).stream().flatMap(box -> choice(box, memberId).stream()).toList());
    }

    /**
     * Validates all choices before storing any. The votes may be in different shards, so each gets
     * its own transaction; sending the letter again completes a partial save.
     */
    Optional<Problem> save(
            Meeting meeting, UUID memberId, UUID officer, PaperLetterRequest letter) {
        Map<UUID, Box> votes =
                votes(meeting).stream().collect(Collectors.toMap(Box::proposalId, box -> box));
        Map<UUID, Change> changed = new LinkedHashMap<>();
        Set<UUID> seen = new HashSet<>();
        List<FieldError> errors = new ArrayList<>();
        for (int i = 0; i < letter.choices().size(); i++) {
            PaperLetterRequest.LetterChoiceRequest wanted = letter.choices().get(i);
            String place = "choices[" + i + "]";
            Box box = votes.get(wanted.proposalId());
            if (box == null) {
                errors.add(
                        new FieldError(
                                place + ".proposalId",
                                "agenda",
                                "This is no vote of the meeting, or a secret one."));
            } else if (!seen.add(box.proposalId())) {
                errors.add(
                        new FieldError(
                                place + ".proposalId",
                                "twice",
                                "The letter names this vote twice."));
            } else {
                Sheet.Line line =
                        TellerSheetCheck.line(box, memberId, wanted.choice(), place, errors);
                PaperLetterRequest.SeenChoice read = wanted.replaces();
                Change change =
                        new Change(
                                line,
                                read == null
                                        ? null
                                        : TellerSheetCheck.line(
                                                box,
                                                memberId,
                                                read.choice(),
                                                place + ".replaces",
                                                errors));
                if (isChange(box, change, place + ".proposalId", errors)) {
                    changed.put(box.proposalId(), change);
                }
            }
        }
        return TellerSheetRefusals.unlessValid(errors).or(() -> storeAll(changed, officer));
    }

    /**
     * Whether the row changes; adds an error if it may not. Unchanged rows are not written, because
     * any edit would void the sheet's hand-over to a second officer.
     */
    private boolean isChange(Box box, Change change, String field, List<FieldError> errors) {
        Sheet.Line line = change.line();
        Optional<PaperLetter.LetterChoice> stored = choice(box, line.voterId());
        if (Objects.equals(
                line.choice(), stored.map(PaperLetter.LetterChoice::choice).orElse(null))) {
            return false;
        }
        if (stored.isEmpty()) {
            errors.add(TellerSheetCheck.notInElectorate(field));
        } else if (!stored.get().editable()) {
            errors.add(closed(field));
        } else if (change.overwrites(stored.get().choice())) {
            errors.add(overwritten(field));
        }
        return true;
    }

    private Optional<Problem> storeAll(Map<UUID, Change> changed, UUID officer) {
        List<FieldError> errors = new ArrayList<>();
        changed.forEach((proposalId, change) ->
                primary.transact(connection -> store(connection, proposalId, change, officer))
                        .ifPresent(errors::add));
        return TellerSheetRefusals.unlessValid(errors);
    }

    private static Optional<FieldError> store(
            Connection connection, UUID proposalId, Change change, UUID officer)
            throws SQLException {
        Sheet.Line line = change.line();
        BoxStatus status = BoxRows.lock(connection, proposalId).orElseThrow();
        Sheet sheet = TellerSheetRows.find(connection, proposalId);
        if (!isEditable(status, sheet)) {
            return Optional.of(closed("choices"));
        }
        List<Sheet.Line> stored =
                TellerSheetRows.lineOf(connection, proposalId, line.voterId()).stream().toList();
        if (change.overwrites(stored.isEmpty() ? null : stored.getFirst().choice())) {
            return Optional.of(overwritten("choices"));
        }
        List<Sheet.Line> wanted = line.choice() == null ? List.of() : List.of(line);
        if (wanted.size() > stored.size()
                && TellerSheetRows.size(connection, proposalId) >= Sheet.MAX_ROWS) {
            return Optional.of(TellerSheetCheck.tooManyRows("choices"));
        }
        TellerSheetEdit edit = TellerSheetEdit.of(sheet, stored, wanted, officer);
        // Another officer may have entered the same row since the check.
        if (edit.corrects() || wanted.size() > stored.size()) {
            TellerSheetRows.replace(connection, proposalId, line.voterId(), edit);
            TellerSheetRows.put(
                    connection, proposalId, sheet.editedBy(officer, false, null, edit.corrects()));
        }
        return Optional.empty();
    }

    private List<Box> votes(Meeting meeting) {
        return meeting.votes().stream()
                .flatMap(vote -> boxes.find(vote.proposalId()).stream())
                .filter(box -> !box.rules().isSecret())
                .toList();
    }

    /** The member's row in one vote; empty if the member is not in its electorate. */
    private Optional<PaperLetter.LetterChoice> choice(Box box, UUID memberId) {
        SqlFunction<Connection, Optional<PaperLetter.LetterChoice>> find =
                connection -> choice(connection, box, memberId);
        return primary.call(find)
                .or(() -> {
                    invitees.tryToAdmitAll(box);
                    return primary.call(find);
                });
    }

    private static Optional<PaperLetter.LetterChoice> choice(
            Connection connection, Box box, UUID memberId) throws SQLException {
        UUID proposalId = box.proposalId();
        Optional<ElectorateRows.Entry> entry =
                ElectorateRows.entry(connection, proposalId, memberId);
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        BoxStatus status = BoxRows.status(connection, proposalId).orElseThrow();
        boolean isCounted =
                TellerSheetRefusals.isFinal(status)
                        && ConfirmedTellerSheet.find(connection, box)
                                .filter(sheet -> sheet.voters().contains(memberId))
                                .isPresent();
        return Optional.of(
                new PaperLetter.LetterChoice(
                        proposalId,
                        TellerSheetRows.lineOf(connection, proposalId, memberId)
                                .map(Sheet.Line::choice)
                                .orElse(null),
                        entry.get().hasBallot() && !isCounted,
                        isEditable(status, TellerSheetRows.find(connection, proposalId))));
    }

    private static boolean isEditable(BoxStatus status, Sheet sheet) {
        return !TellerSheetRefusals.isFinal(status) && sheet.urn() == null;
    }

    private static FieldError overwritten(String field) {
        return new FieldError(
                field,
                "letter-changed",
                "Another officer has entered another choice for this member meanwhile. Read the letter again.");
    }

    private static FieldError closed(String field) {
        return new FieldError(
                field,
                "sheet-closed",
                "This vote takes no more letters: it is counted or canceled, or its sheet has totals.");
    }
}
