package com.rechain.dao.media.pdf;

import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.PictureWidth;
import com.rechain.dao.media.storage.content.ContentStore;
import com.rechain.dao.media.storage.file.ReadableFile;
import com.rechain.dao.media.storage.store.FileStore.StoredFile;
import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.problem.PlatformProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads the pictures for a PDF or DOCX file: stored JPEGs, which are embedded unchanged. */
@ApplicationScoped
class PdfPictures {
    private static final int MAX_MEGABYTES = 16;

    private final ContentStore contents;

    PdfPictures(ContentStore contents) {
        this.contents = contents;
    }

    /** The JPEGs by file key. Files that are not pictures are skipped. */
    Map<String, byte[]> read(PdfRequest request, List<ReadableFile> files) throws IOException {
        Map<String, byte[]> pictures = new HashMap<>();
        long bytes = 0;
        for (ReadableFile file : files) {
            Optional<StoredFile> found = open(file, width(request, file.key(), files.size()));
            if (found.isPresent()) {
                try (StoredFile stored = found.get()) {
                    bytes += stored.length();
                    requireWithinLimit(bytes);
                    pictures.put(file.key().toString(), stored.content().readAllBytes());
                }
            }
        }
        return pictures;
    }

    private Optional<StoredFile> open(ReadableFile file, int width) {
        return Optional.ofNullable(file.key().picture())
                .flatMap(shape ->
                        contents.picture(
                                file.id(), PictureWidth.stored(width, shape.width()), Format.JPEG));
    }

    /** The width in pixels: small for portraits, and smaller the more pictures there are. */
    private static int width(PdfRequest request, FileKey key, int count) {
        String name = key.toString();
        boolean isLarge =
                request.blocks().stream()
                        .anyMatch(block ->
                                block.type() == PdfRequest.Type.PICTURE
                                        && name.equals(block.picture()));
        if (!isLarge || count > 40) {
            return 400;
        }
        return count > 8 ? 800 : 1600;
    }

    private static void requireWithinLimit(long bytes) {
        if (bytes > MAX_MEGABYTES * 1_000_000L) {
            throw PlatformProblem.PAYLOAD_TOO_LARGE.exception(
                    "The pictures of a document may have %d MB. Split it."
                            .formatted(MAX_MEGABYTES));
        }
    }
}
