package com.rechain.dao.user.shared.picture;

import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Records which pictures accounts and spaces use, so that media-service does not delete them. */
@ApplicationScoped
public class UsedPictures {
    private static final String DELETE = "DELETE FROM file_reference WHERE subject_id = ?";
    private static final String INSERT =
            "INSERT INTO file_reference (subject_id, file_hash) VALUES (?, ?)";

    private final Primary primary;

    UsedPictures(Primary primary) {
        this.primary = primary;
    }

    /**
     * Replaces the set of pictures that an account or a space uses, in the transaction that changes
     * its fields.
     *
     * @param keys the picture keys; null entries are ignored
     */
    @Transactional(TxType.MANDATORY)
    public void set(UUID subjectId, @Nullable String... keys) {
        Set<String> hashes = new HashSet<>();
        for (String key : keys) {
            if (key != null) {
                FileKey.parse(key).map(FileKey::hash).ifPresent(hashes::add);
            }
        }
        primary.call(connection -> {
            int changed = Sql.of(DELETE, subjectId).update(connection);
            for (String hash : hashes) {
                changed += Sql.of(INSERT, subjectId, hash).update(connection);
            }
            return changed;
        });
    }

    /** Filters the requested pictures to the ones in use. */
    FileUseView filterUsed(FileUseRequest request) {
        return primary.call(connection -> FileUseView.of(connection, request));
    }
}
