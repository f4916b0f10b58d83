package com.rechain.dao.proposal.meeting;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.file.ReferencedFiles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.DELETE;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** SQL for meetings, each stored as a JSON document, and for the index of people named in them. */
@ApplicationScoped
public class MeetingRows {

    private static final String FIND = "SELECT document FROM meeting WHERE id = ?";
    private static final String LOCK = "SELECT document FROM meeting WHERE id = ? FOR UPDATE";
    private static final String INSERT =
            """
            INSERT INTO meeting (state, title, form, starts_at, ends_at, place, version, document, updated_at, id,
                space_id, created_at, rehearsal) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String UPDATE =
            """
            UPDATE meeting SET state = ?, title = ?, form = ?, starts_at = ?, ends_at = ?, place = ?, version = ?,
                document = ?, updated_at = ? WHERE id = ?\
            """;
    private static final String DELETE = "DELETE FROM meeting WHERE id = ?";
    private static final String COUNT_SINCE =
            "SELECT COUNT(*) FROM meeting WHERE space_id = ? AND created_at > ?";
    private static final String UNFINISHED =
            "SELECT id FROM meeting WHERE space_id = ? AND state IN ('NOTICED', 'ENDED') AND NOT rehearsal";
    private static final String ADD_PEOPLE =
            "INSERT IGNORE INTO meeting_person (meeting_id, user_id) VALUES ";

    private final Primary primary;
    private final ReferencedFiles files;
    private final ObjectMapper json;

    MeetingRows(Primary primary, ReferencedFiles files, ObjectMapper json) {
        this.primary = primary;
        this.files = files;
        this.json = json;
    }

    public Optional<Meeting> find(Connection connection, UUID id) throws SQLException {
        return Sql.of(FIND, id).first(connection, this::read);
    }

    public Meeting read(ResultSet row) throws SQLException {
        return UncheckedJson.read(json, row.getString("document"), Meeting.class);
    }

    Optional<Meeting> findOnPrimary(UUID id) {
        return primary.call(connection -> find(connection, id));
    }

    /** The meetings of a space that can still open a vote. They are loaded one by one. */
    public Stream<Meeting> unfinished(UUID spaceId) {
        return Sql.of(UNFINISHED, spaceId).ids(primary).stream()
                .flatMap(id -> findOnPrimary(id).stream());
    }

    Optional<Meeting> lock(UUID id) {
        return Sql.of(LOCK, id).first(primary, this::read);
    }

    int countCreatedSince(UUID spaceId, Instant since) {
        return Sql.of(COUNT_SINCE, spaceId, since)
                .first(primary, row -> row.getInt(1))
                .orElseThrow();
    }

    void insert(Meeting meeting, Instant now) {
        write(INSERT, meeting, now, meeting.id(), meeting.spaceId(), now, meeting.isRehearsal());
        addPeople(meeting, Set.of());
    }

    void update(Meeting before, Meeting after, Instant now) {
        write(UPDATE, after, now, after.id());
        addPeople(after, people(before));
    }

    public void delete(UUID id) {
        Sql.of(DELETE, id).update(primary);
    }

    private void write(String sql, Meeting meeting, Object... lastValues) {
        MeetingDetails details = meeting.details();
        String document = UncheckedJson.text(json, meeting);
        Sql.of(sql, meeting.state(), details.title(), details.form())
                .with(details.startsAt(), details.endsAt(), details.place())
                .with(meeting.version(), document)
                .with(lastValues)
                .update(primary);
        if (meeting.textVersion() == meeting.version()) {
            files.addToMeeting(meeting.id(), document);
        }
    }

    private void addPeople(Meeting meeting, Set<UUID> known) {
        Set<UUID> added = people(meeting);
        added.removeAll(known);
        if (!added.isEmpty()) {
            Sql.of(ADD_PEOPLE).rows(added, person -> Sql.row(meeting.id(), person)).update(primary);
        }
    }

    private static Set<UUID> people(Meeting meeting) {
        Set<UUID> people = new HashSet<>(meeting.officers().all());
        meeting.items()
                .forEach(item ->
                        item.amendments().forEach(amendment -> people.add(amendment.moverId())));
        meeting.items().forEach(item -> people.addAll(item.excluded()));
        meeting.votes().forEach(vote -> people.addAll(vote.excluded()));
        return people;
    }
}
