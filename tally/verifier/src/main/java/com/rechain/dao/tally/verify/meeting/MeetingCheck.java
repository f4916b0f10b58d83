package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.ShownVote;
import com.rechain.dao.tally.verify.check.VoteEntries;
import com.rechain.dao.tally.verify.meeting.StepOrderCheck.VoteLogSpan;
import com.rechain.dao.tally.verify.statement.Statements;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Checks a meeting's archive: its log records, and each vote that they say was opened. */
public final class MeetingCheck {

    static final List<Kind> KINDS =
            List.of(Kind.NOTICE, Kind.OFFICERS, Kind.OPENED, Kind.AMENDED, Kind.MINUTES);

    private final Archive archive;
    private final UUID meetingId;
    private final Checkpoint checkpoint;
    private final VoteChecks votes;
    private final Statements statements;
    private final Findings findings;
    private final Map<UUID, VoteLogSpan> spans = new HashMap<>();
    private final Set<UUID> postalItemsVotedOn = new HashSet<>();
    private final Map<UUID, VoteEntries> entries = new LinkedHashMap<>();
    private final Map<UUID, AgendaItemCheck> items = new LinkedHashMap<>();
    private final Map<UUID, String> decidedTitles = new LinkedHashMap<>();
    private final ElectorateChangeCheck register = new ElectorateChangeCheck();
    private boolean isPostal;

    /** Runs all checks of one vote's archive. */
    public interface VoteChecks {
        /** Empty if the vote belongs to no meeting. */
        Optional<MeetingVote> run(Archive archive, ShownVote vote, VoteEntries entries);
    }

    public MeetingCheck(
            Archive archive,
            UUID meetingId,
            Checkpoint checkpoint,
            VoteChecks votes,
            Findings findings) {
        this(archive, meetingId, checkpoint, votes, new Statements(true), findings);
    }

    /**
     * @param statements the votes' summaries, which {@code votes} creates and this check extends
     */
    public MeetingCheck(
            Archive archive,
            UUID meetingId,
            Checkpoint checkpoint,
            VoteChecks votes,
            Statements statements,
            Findings findings) {
        this.statements = statements;
        this.archive = archive;
        this.meetingId = meetingId;
        this.checkpoint = checkpoint;
        this.votes = votes;
        this.findings = findings;
    }

    public static UUID idOf(Archive archive) {
        return archive.read(
                ArchiveFile.MEETING,
                text -> {
                    JsonNode meeting = Fields.json(text);
                    if (meeting.path("format").asInt() != ArchiveFile.MEETING_FORMAT) {
                        throw new IllegalArgumentException(
                                "its format needs another version of this program");
                    }
                    return Fields.id(archive.json("meeting", text), "meetingId");
                });
    }

    /** Runs all checks, and returns the log entries of the meeting and of each vote, by id. */
    public Map<UUID, VoteEntries> run() {
        LoggedRecords records =
                LoggedRecords.check(archive, meetingId, entriesOf(archive, meetingId), findings);
        List<JsonNode> notices = records.of(Kind.NOTICE);
        boolean runsFromNoticeToMinutes =
                !notices.isEmpty()
                        && notices.stream()
                                .filter(notice -> !NoticeCorrections.isCorrection(notice))
                                .toList()
                                .equals(List.of(records.all().getFirst()))
                        && records.of(Kind.MINUTES).equals(List.of(records.all().getLast()))
                        && KINDS.stream().mapToInt(kind -> records.of(kind).size()).sum()
                                == records.all().size();
        if (findings.require(
                runsFromNoticeToMinutes,
                "The records are not those of a meeting from one notice to its minutes.")) {
            requireHashInMinutes(ArchiveFile.JOURNAL, records.all().getLast().path("journalHash"));
            requireHashInMinutes(ArchiveFile.NOTES, records.all().getLast().path("notesHash"));
            follow(records);
            StepOrderCheck.run(records, spans, findings);
            checkPage(notices.getLast());
            findings.require(
                    entries.keySet().containsAll(archive.votes())
                            && !archive.votes().contains(meetingId),
                    "The archive has a vote that the meeting has not opened.");
        }
        return entries;
    }

    private void follow(LoggedRecords records) {
        JsonNode notice = records.all().getFirst();
        NoticeTermsCheck terms = new NoticeTermsCheck(notice, statements, findings);
        terms.printTerms(meetingId);
        isPostal = JournalCheck.isPostal(notice);
        resetAgenda(notice);
        Officers officers = Officers.of(records, findings);
        JournalCheck journal =
                new JournalCheck(archive, records.of(Kind.NOTICE), statements, findings);
        journal.checkLines(officers);
        for (JsonNode record : records.all()) {
            if (LoggedRecords.is(record, Kind.OFFICERS)) {
                officers = officers.from(record);
            } else if (NoticeCorrections.isCorrection(record)) {
                NoticeCorrections.check(notice, record, findings);
                notice = record;
                NoticeTermsCheck corrected = new NoticeTermsCheck(notice, statements, findings);
                corrected.printTerms(meetingId);
                if (!journal.isPostal()) {
                    terms = corrected;
                    resetAgenda(notice);
                }
            } else if (LoggedRecords.is(record, Kind.AMENDED)) {
                itemOf(record).checkAmendedRecord(record, officers);
            } else if (LoggedRecords.is(record, Kind.OPENED)) {
                MeetingVote vote = checkOpenedVote(Fields.id(record, "voteId")).orElse(null);
                if (vote == null) {
                    itemOf(record).recordCanceled();
                } else {
                    follow(record, vote, terms, journal);
                    officers.check(vote, findings);
                }
            }
        }
        items.values().forEach(AgendaItemCheck::finish);
        if (decidedTitles.isEmpty()) {
            findings.caveat("No vote of this meeting has a result.");
        }
    }

    /** Resets the items to this notice's agenda. No vote before a correction decided anything. */
    private void resetAgenda(JsonNode notice) {
        items.clear();
        for (JsonNode item : notice.path("items")) {
            findings.require(
                    items.put(
                                    Fields.id(item, "itemId"),
                                    new AgendaItemCheck(item, statements, findings))
                            == null,
                    "The notice has an item twice.");
        }
    }

    private void follow(
            JsonNode opened, MeetingVote vote, NoticeTermsCheck terms, JournalCheck journal) {
        AgendaItemCheck item = itemOf(opened);
        if (journal.isPostal() && postalItemsVotedOn.add(Fields.id(opened, "itemId"))) {
            terms.checkPostalWindow(vote);
        }
        item.checkVote(opened, vote.shown());
        terms.check(vote);
        journal.check(vote);
        register.check(vote, statements);
        decidedTitles.put(vote.shown().id(), vote.shown().title());
    }

    /** Checks a vote's nested archive; empty if it was canceled, is missing or does not belong. */
    private Optional<MeetingVote> checkOpenedVote(UUID voteId) {
        boolean isThere =
                findings.require(
                                !entries.containsKey(voteId),
                                "The vote %s was opened twice.",
                                voteId)
                        && findings.require(
                                archive.votes().contains(voteId),
                                "The vote %s was opened, and the archive leaves it out.",
                                voteId);
        return isThere ? archive.inVote(voteId, nested -> check(nested, voteId)) : Optional.empty();
    }

    private Optional<MeetingVote> check(Archive nested, UUID voteId) {
        if (!nested.has(ArchiveFile.VOTE)) {
            CanceledVoteCheck.check(nested, voteId, meetingId, entriesOf(nested, voteId), findings)
                    .ifPresent(span -> spans.put(voteId, span));
            return Optional.empty();
        }
        ShownVote shown = ShownVote.read(nested);
        findings.note("Checking the vote: %s (%s)", shown.title(), voteId);
        Optional<MeetingVote> vote =
                votes.run(nested, shown, entriesOf(nested, voteId))
                        .filter(found ->
                                found.records()
                                        .field(Kind.PUBLISHED, "meetingId")
                                        .asText()
                                        .equals(meetingId.toString()));
        findings.require(
                vote.isPresent() && shown.id().equals(voteId) && shown.hasResult(),
                "This is no decided vote of this meeting.");
        vote.ifPresent(found ->
                spans.put(voteId, VoteLogSpan.of(found, entriesOf(nested, voteId), isPostal)));
        return vote;
    }

    private void checkPage(JsonNode notice) {
        if (archive.has(ArchiveFile.PAGE)) {
            findings.require(
                    archive.read(
                            ArchiveFile.PAGE,
                            ArchivePage.ofMeeting(Fields.text(notice, "title"), decidedTitles)
                                    ::equals),
                    "%s does not show this meeting as it is.",
                    ArchiveFile.PAGE.path());
        }
    }

    private void requireHashInMinutes(ArchiveFile file, JsonNode hash) {
        findings.require(
                archive.read(file, Sha256::hex).equals(hash.asText()),
                "%s is not the one that the minutes have in the log.",
                file.path());
    }

    private VoteEntries entriesOf(Archive source, UUID id) {
        return entries.computeIfAbsent(
                id, _ -> VoteEntries.check(source, id, checkpoint, findings));
    }

    private AgendaItemCheck itemOf(JsonNode record) {
        return items.computeIfAbsent(
                Fields.id(record, "itemId"),
                _ -> new AgendaItemCheck(MissingNode.getInstance(), statements, findings));
    }
}
