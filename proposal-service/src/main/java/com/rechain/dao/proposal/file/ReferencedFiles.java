package com.rechain.dao.proposal.file;

import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.file.FileReferences;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Stores which uploaded files a proposal, comment or meeting refers to, in any revision. The
 * "subject" id is the id of that proposal or comment. Files are identified by the hashes of their
 * keys.
 */
@ApplicationScoped
public class ReferencedFiles {
    private static final String FIND_BY_SUBJECT =
            "SELECT file_hash FROM file_reference WHERE proposal_id = ? AND subject_id = ?";
    private static final String ADD =
            "INSERT INTO file_reference (proposal_id, subject_id, file_hash) VALUES (?, ?, ?)";
    private static final String DELETE =
            "DELETE FROM file_reference WHERE proposal_id = ? AND subject_id = ?";
    // Selects the files that only this comment uses. References from other spaces and drafts are
    // ignored, or people could use them to keep a hidden comment's file visible.
    private static final String FIND_USED_ONLY_BY =
            """
            SELECT r.file_hash FROM file_reference r
            WHERE r.proposal_id = ? AND r.subject_id = ? AND NOT EXISTS (
                SELECT 1 FROM file_reference o
                JOIN proposal p ON p.id = o.proposal_id
                LEFT JOIN comment c ON c.id = o.subject_id
                WHERE o.file_hash = r.file_hash AND o.subject_id <> r.subject_id
                  AND p.space_id = ? AND p.status <> 'DRAFT' AND c.hidden_at IS NULL AND c.deleted_at IS NULL)
            AND NOT EXISTS (
                SELECT 1 FROM meeting_file f JOIN meeting m ON m.id = f.meeting_id
                WHERE f.file_hash = r.file_hash AND m.space_id = ? AND m.state <> 'DRAFT')\
            """;
    private static final String PUBLISHED =
            """
            SELECT p.id FROM file_reference r JOIN proposal p ON p.id = r.proposal_id
            WHERE r.file_hash = ? AND r.subject_id = r.proposal_id AND p.space_id = ? AND p.status <> 'DRAFT'
              AND p.author_id <> ?\
            """;

    private static final String ADD_TO_MEETING =
            "INSERT IGNORE INTO meeting_file (meeting_id, file_hash) VALUES ";
    private static final String IN_MEETINGS =
            "SELECT DISTINCT file_hash FROM meeting_file WHERE file_hash IN ";

    /** The author id of votes in practice meetings, which the moderation log must not name. */
    private static final UUID REHEARSAL_AUTHOR_ID = new UUID(0, 0);

    private final Primary primary;

    ReferencedFiles(Primary primary) {
        this.primary = primary;
    }

    /**
     * Adds the files in {@code text}, in the transaction that stores it. The proposal or comment
     * must be new or locked.
     */
    @Transactional(TxType.MANDATORY)
    public void add(UUID proposalId, UUID subjectId, String text) {
        Set<String> hashes =
                FileReferences.in(text).stream()
                        .map(FileKey::hash)
                        .collect(Collectors.toCollection(HashSet::new));
        if (!hashes.isEmpty()) {
            primary.call(connection -> add(connection, proposalId, subjectId, hashes));
        }
    }

    private static int add(
            Connection connection, UUID proposalId, UUID subjectId, Set<String> hashes)
            throws SQLException {
        hashes.removeAll(fileHashes(connection, proposalId, subjectId));
        int added = 0;
        for (String hash : hashes) {
            added += Sql.of(ADD, proposalId, subjectId, hash).update(connection);
        }
        return added;
    }

    /** Adds the files in the texts of a meeting, which must be new or locked. */
    @Transactional(TxType.MANDATORY)
    public void addToMeeting(UUID meetingId, String texts) {
        Collection<FileKey> files = FileReferences.in(texts);
        if (!files.isEmpty()) {
            Sql.of(ADD_TO_MEETING)
                    .rows(files, file -> Sql.row(meetingId, file.hash()))
                    .update(primary);
        }
    }

    /** Removes the references of a comment whose texts were erased. */
    @Transactional(TxType.MANDATORY)
    public void deleteReferences(UUID proposalId, UUID commentId) {
        Sql.of(DELETE, proposalId, commentId).update(primary);
    }

    public List<String> fileHashes(UUID proposalId, UUID commentId) {
        return primary.call(connection -> fileHashes(connection, proposalId, commentId));
    }

    /** The files of a comment to which no other readable text of the space refers. */
    public List<String> usedOnlyBy(UUID spaceId, UUID proposalId, UUID commentId) {
        return Sql.of(FIND_USED_ONLY_BY, proposalId, commentId, spaceId, spaceId)
                .list(primary, row -> row.getString(1));
    }

    /** The published proposals of a space whose texts refer to a file. */
    public List<UUID> proposalsWith(UUID spaceId, FileKey file) {
        return Sql.of(PUBLISHED, file.hash(), spaceId, REHEARSAL_AUTHOR_ID).ids(primary);
    }

    /** Filters the requested files to the ones in use. */
    FileUseView filterInUse(FileUseRequest request) {
        return primary.call(connection -> {
            Set<String> used = new TreeSet<>(FileUseView.of(connection, request).used());
            List<String> keys = request.keys();
            if (!keys.isEmpty()) {
                used.addAll(
                        Sql.of(IN_MEETINGS).inList(keys).list(connection, row -> row.getString(1)));
            }
            return new FileUseView(List.copyOf(used));
        });
    }

    private static List<String> fileHashes(Connection connection, UUID proposalId, UUID subjectId)
            throws SQLException {
        return Sql.of(FIND_BY_SUBJECT, proposalId, subjectId)
                .list(connection, row -> row.getString(1));
    }
}
