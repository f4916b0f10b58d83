package com.rechain.dao.voting.meeting.record;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.counting.archive.ArchiveResponses;
import com.rechain.dao.voting.counting.archive.ArchiveTitles;
import com.rechain.dao.voting.counting.archive.ArchiveWriter;
import com.rechain.dao.voting.counting.archive.ArchiveZip;
import com.rechain.dao.voting.counting.archive.VoteArchives;
import com.rechain.dao.voting.counting.result.ResultRows;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the archive of a finished meeting: its own records, and the archives of all its votes
 * under one checkpoint.
 */
@ApplicationScoped
class MeetingArchives {

    private final VoteArchives archives;
    private final BallotBoxes boxes;
    private final PrimaryFirstReads reads;
    private final ArchiveTitles archiveTitles;

    MeetingArchives(
            VoteArchives archives,
            BallotBoxes boxes,
            PrimaryFirstReads reads,
            ArchiveTitles archiveTitles) {
        this.archiveTitles = archiveTitles;
        this.archives = archives;
        this.boxes = boxes;
        this.reads = reads;
    }

    /** The data prepared before an archive is sent; {@code decided} has the votes with a result. */
    public record Content(
            MeetingFloorState floor,
            Map<UUID, VoteArchives.Content> decided,
            VoteArchives.ArchiveCheckpoint anchor) {}

    /** The notes, byte for byte as the log commits to them. */
    public static String notes(Meeting meeting) {
        return CanonicalJson.text(meeting.notesJson());
    }

    public Response download(MeetingFloorState floor, long since) {
        Meeting meeting = floor.meeting();
        return prepare(floor, since)
                .map(content ->
                        ArchiveResponses.download(
                                meeting.id(),
                                archiveTitles.withSpaceName(
                                        meeting.spaceId(), meeting.details().title()),
                                output -> write(content, output)))
                .orElseGet(ArchiveResponses::notLoggedYet);
    }

    /**
     * Waits a moment for the minutes and the results to get their positions in the log; empty if
     * they do not.
     */
    public Optional<Content> prepare(MeetingFloorState floor, long since) {
        Map<UUID, VoteRecord.Kind> last =
                new HashMap<>(Map.of(floor.meeting().id(), VoteRecord.Kind.MINUTES));
        List<VoteArchives.VoteToArchive> decided = new ArrayList<>();
        for (MeetingVote vote : floor.meeting().votes()) {
            Optional<VoteArchives.VoteToArchive> result = result(vote.proposalId());
            result.ifPresent(decided::add);
            last.put(
                    vote.proposalId(),
                    result.isPresent() ? VoteRecord.Kind.RESULT : VoteRecord.Kind.CANCELED);
        }
        return archives.anchor(last, since)
                .map(anchor -> new Content(floor, contents(decided, anchor), anchor));
    }

    public void write(Content content, OutputStream output) throws IOException {
        Meeting meeting = content.floor().meeting();
        ArchiveZip zip = archives.zip(meeting.id(), content.anchor(), output);
        zip.file(
                ArchiveFile.MEETING,
                "{\"format\":%s,\"meetingId\":\"%s\"}"
                        .formatted(ArchiveFile.MEETING_FORMAT, meeting.id()));
        zip.writeLog();
        zip.file(ArchiveFile.JOURNAL, content.floor().desk().file().text());
        zip.file(ArchiveFile.NOTES, notes(meeting));
        zip.file(
                ArchiveFile.PAGE,
                ArchivePage.ofMeeting(meeting.details().title(), titles(content)));
        for (MeetingVote vote : meeting.votes()) {
            write(content.decided().get(vote.proposalId()), zip.nested(vote.proposalId()));
        }
        zip.finish();
    }

    private static Map<UUID, String> titles(Content content) {
        Map<UUID, String> titles = new HashMap<>();
        content.decided()
                .forEach((id, vote) ->
                        titles.put(
                                id,
                                StrictJson.parse(vote.vote())
                                        .orElseThrow()
                                        .path("title")
                                        .asText()));
        return titles;
    }

    /** Writes a vote's nested archive. For a canceled vote (null), that is only its log. */
    private static void write(VoteArchives.@Nullable Content decided, ArchiveZip zip)
            throws IOException {
        if (decided == null) {
            zip.writeLog();
            zip.finish();
        } else {
            new ArchiveWriter(decided, zip).write();
        }
    }

    private Map<UUID, VoteArchives.Content> contents(
            List<VoteArchives.VoteToArchive> decided, VoteArchives.ArchiveCheckpoint anchor) {
        return decided.stream()
                .collect(
                        Collectors.toMap(
                                VoteArchives.VoteToArchive::proposalId,
                                result -> archives.content(result, anchor)));
    }

    private Optional<VoteArchives.VoteToArchive> result(UUID proposalId) {
        return reads.read(connection -> ResultRows.find(connection, proposalId))
                .map(result ->
                        VoteArchives.VoteToArchive.certified(
                                boxes.find(proposalId).orElseThrow(), result));
    }
}
