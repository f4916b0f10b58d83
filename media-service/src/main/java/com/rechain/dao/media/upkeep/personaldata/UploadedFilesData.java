package com.rechain.dao.media.upkeep.personaldata;

import com.rechain.dao.media.storage.file.FileView;
import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.storage.sql.Columns;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists a user's files and incomplete uploads for the personal data export. */
@ApplicationScoped
class UploadedFilesData implements PersonalData {
    private static final String FILES =
            """
            SELECT id, hash, width, height, colour, space_id, name, content_type, bytes, state, created_at FROM file
            WHERE uploader_id = ? AND id > ? ORDER BY id LIMIT 1000\
            """;
    private static final String UPLOADS =
            """
            SELECT id, space_id, name, length, created_at FROM upload
            WHERE account_id = ? AND id > ? AND hash IS NULL ORDER BY id LIMIT 1000\
            """;

    /** A file in the export. */
    record OwnFile(
            UUID id,
            @Nullable UUID spaceId,
            String name,
            String contentType,
            long bytes,
            String state,
            Instant createdAt,
            String address) {}

    /** An upload that is not complete. */
    record OwnUpload(
            UUID id, @Nullable UUID spaceId, String name, long length, Instant createdAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.list(
                "files", PageQuery.byId(FILES, personId, OwnFile::id, UploadedFilesData::file));
        document.list(
                "incompleteUploads",
                PageQuery.byId(UPLOADS, personId, OwnUpload::id, UploadedFilesData::upload));
    }

    private static OwnFile file(ResultSet row) throws SQLException {
        String colour = row.getString("colour");
        FileKey key =
                new FileKey(
                        row.getString("hash"),
                        colour == null
                                ? null
                                : new FileKey.Picture(
                                        row.getInt("width"), row.getInt("height"), colour));
        return new OwnFile(
                Columns.id(row, "id"),
                Columns.idOrNull(row, "space_id"),
                row.getString("name"),
                row.getString("content_type"),
                row.getLong("bytes"),
                row.getString("state"),
                Columns.instant(row, "created_at"),
                FileView.path(key));
    }

    private static OwnUpload upload(ResultSet row) throws SQLException {
        return new OwnUpload(
                Columns.id(row, "id"),
                Columns.idOrNull(row, "space_id"),
                row.getString("name"),
                row.getLong("length"),
                Columns.instant(row, "created_at"));
    }
}
