package com.rechain.dao.media.storage.content;

import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.storage.store.FileStore;
import com.rechain.dao.media.storage.store.FileStore.StoredFile;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Stores the content of files: a picture in all widths and formats, and a document as it was
 * received. Content never changes, and its name is never used again.
 */
@ApplicationScoped
public class ContentStore {
    private static final String FOLDER = "files/";

    /** Documents of every type use this name, so that older releases and backups find them. */
    private static final String DOCUMENT = "/document.pdf";

    private final FileStore store;

    ContentStore(FileStore store) {
        this.store = store;
    }

    /**
     * Stores a picture. All parts are written at the same time, because a remote storage is slow.
     */
    public void write(UUID id, EncodedPicture picture) {
        try (ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> parts = new ArrayList<>();
            for (EncodedPicture.Variant variant : picture.variants()) {
                String name = name(id, variant.width(), variant.format());
                parts.add(tasks.submit(() -> store.put(name, variant.bytes())));
            }
            for (Future<?> part : parts) {
                await(part);
            }
        }
    }

    private static void await(Future<?> part) {
        try {
            part.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("Failed to store a picture", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while storing a picture", e);
        }
    }

    public void write(UUID id, Path document) {
        store.put(FOLDER + id + DOCUMENT, document);
    }

    /**
     * Opens a picture. The caller closes it.
     *
     * @param width one of the widths in which the picture is stored
     */
    public Optional<StoredFile> picture(UUID id, int width, Format format) {
        return store.read(name(id, width, format));
    }

    /** Opens a document. The caller closes it. */
    public Optional<StoredFile> document(UUID id) {
        return store.read(FOLDER + id + DOCUMENT);
    }

    /** Deletes everything that is stored for a file. */
    public void delete(UUID id) {
        List<FileStore.Entry> all;
        try (Stream<FileStore.Entry> found = store.list(FOLDER + id)) {
            all = found.toList();
        }
        all.forEach(entry -> store.delete(entry.name()));
    }

    private static String name(UUID id, int width, Format format) {
        return FOLDER + id + "/" + width + "." + format.suffix();
    }
}
