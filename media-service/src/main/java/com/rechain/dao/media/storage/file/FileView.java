package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.file.FileKey;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A file as the API shows it to the person who uploaded it. */
@Schema(name = "Upload")
public record FileView(
        UUID id,
        @Schema(
                        pattern = "^" + FileKey.PATTERN + "$",
                        description = "Names the file in addresses and texts")
                String key,
        FileKind kind,
        @Schema(description = "Without folders, and with the ending of its type") String name,
        @Schema(examples = "image/jpeg") String contentType,
        @Schema(description = "The length of the file as it was sent") long bytes,
        @Schema(description = "Of a picture, after it was turned upright") @Nullable Integer width,
        @Nullable Integer height,
        @Schema(
                        pattern = "^[0-9a-f]{6}$",
                        description = "The average colour of a picture, to show until it comes")
                @Nullable String colour,
        Instant createdAt,
        @Schema(
                        description =
                                "The path for texts. In a private space, POST /api/v1/uploads/addresses tells the"
                                        + " address that browsers can load.")
                String address) {
    public static FileView of(MediaFile file) {
        FileKey.Picture picture = file.key().picture();
        return new FileView(
                file.id(),
                file.key().toString(),
                file.kind(),
                file.name(),
                file.contentType(),
                file.bytes(),
                picture == null ? null : picture.width(),
                picture == null ? null : picture.height(),
                picture == null ? null : picture.colour(),
                file.createdAt(),
                path(file.key()));
    }

    /** The unsigned path of a file: the URL of public files, and the form used in texts. */
    public static String path(FileKey key) {
        return (key.picture() == null ? "/files/" : "/images/") + key;
    }
}
