package com.rechain.dao.media.storage.store;

import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the parts of resumable uploads, each as a file named after its offset and length, so no
 * locking is needed. Overlapping parts do no harm, because they come from the same file.
 */
@Singleton
public final class UploadParts {
    private static final Pattern NAME = Pattern.compile(".*/([0-9]{1,18})-([0-9]{1,18})");

    private final FileStore store;

    public UploadParts(FileStore store) {
        this.store = store;
    }

    /** The number of contiguous bytes stored from the start; 0 if there are none. */
    public long length(UUID uploadId) {
        return end(chain(uploadId));
    }

    /**
     * Stores the next part. After a lost connection the same part may arrive again, even
     * concurrently and with another length.
     *
     * @param offset where the part begins: at most {@link #length}
     */
    public void append(UUID uploadId, long offset, Path part) {
        try {
            long length = Files.size(part);
            if (length > 0) {
                store.put("%s/%d-%d".formatted(folder(uploadId), offset, length), part);
            }
        } catch (IOException e) {
            throw new StoreException("Failed to read a part of an upload", false, e);
        }
    }

    /** Writes the parts to {@code target}, which must not exist. Returns the number of bytes. */
    public long join(UUID uploadId, Path target) {
        List<Part> parts = chain(uploadId);
        try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.CREATE_NEW)) {
            long written = 0;
            for (Part part : parts) {
                copy(part, written - part.offset(), out);
                written = part.end();
            }
            return written;
        } catch (IOException e) {
            throw new StoreException("Failed to join the parts of an upload", false, e);
        }
    }

    public void delete(UUID uploadId) {
        entries(uploadId).forEach(entry -> store.delete(entry.name()));
    }

    /** Copies a part, skipping its first bytes if earlier parts have covered them. */
    private void copy(Part part, long skipped, OutputStream out) throws IOException {
        try (FileStore.StoredFile file =
                store.read(part.name())
                        .orElseThrow(() -> new IOException("Missing: " + part.name()))) {
            file.content().skipNBytes(skipped);
            if (file.content().transferTo(out) != part.length() - skipped) {
                throw new IOException("Incomplete: " + part.name());
            }
        }
    }

    /** The parts that cover the upload from the first byte on, without a gap. They may overlap. */
    private List<Part> chain(UUID uploadId) {
        List<Part> all = entries(uploadId).stream().flatMap(UploadParts::part).toList();
        List<Part> chain = new ArrayList<>();
        for (Optional<Part> next = next(all, 0); next.isPresent(); next = next(all, end(chain))) {
            chain.add(next.get());
        }
        return chain;
    }

    /** The part that continues at {@code reached} and extends farthest. */
    private static Optional<Part> next(List<Part> parts, long reached) {
        return parts.stream()
                .filter(part -> part.offset() <= reached && part.end() > reached)
                .max(Comparator.comparingLong(Part::end));
    }

    private static long end(List<Part> chain) {
        return chain.isEmpty() ? 0 : chain.getLast().end();
    }

    private List<FileStore.Entry> entries(UUID uploadId) {
        try (Stream<FileStore.Entry> entries = store.list(folder(uploadId))) {
            return entries.toList();
        }
    }

    private static Stream<Part> part(FileStore.Entry entry) {
        Matcher name = NAME.matcher(entry.name());
        return name.matches()
                ? Stream.of(
                        new Part(
                                entry.name(),
                                Long.parseLong(name.group(1)),
                                Long.parseLong(name.group(2))))
                : Stream.empty();
    }

    private static String folder(UUID uploadId) {
        return "parts/" + uploadId;
    }

    private record Part(String name, long offset, long length) {
        long end() {
            return offset + length;
        }
    }
}
