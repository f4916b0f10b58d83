package com.rechain.dao.media.storage.store;

import com.rechain.dao.platform.id.Ids;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores files in a folder, which several instances may share. Each file is written to a temporary
 * folder first, and then moved into place.
 */
public final class FolderStore implements FileStore {
    /** A folder for files that are being written. No name of a stored file begins with a dot. */
    private static final String UNFINISHED = ".unfinished";

    /** An unfinished file older than this was left by a killed process. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    /** The disk space that stays free for other programs. */
    private static final long RESERVE_BYTES = 64L << 20;

    private static final int ATTEMPTS = 100;

    private final Path root;
    private final Path unfinished;
    private final long reserve;

    /** Uses a folder, and creates it if it does not exist. */
    public FolderStore(Path folder) {
        this(folder, RESERVE_BYTES);
    }

    /**
     * @param reserve how many bytes of the disk stay free
     */
    FolderStore(Path folder, long reserve) {
        this.reserve = reserve;
        try {
            Files.createDirectories(folder);
            // The folder itself may be a symbolic link, but its contents must not be.
            root = folder.toRealPath();
            unfinished = Files.createDirectories(root.resolve(UNFINISHED));
            deleteAbandoned();
        } catch (IOException e) {
            throw failure("create the folder", e);
        }
    }

    @Override
    public void put(String name, Path content) {
        Path file = file(name);
        try (InputStream bytes = Files.newInputStream(content)) {
            write(file, bytes, Files.size(content));
        } catch (IOException e) {
            throw failure("store " + name, e);
        }
    }

    @Override
    public void put(String name, byte[] content) {
        Path file = file(name);
        try {
            write(file, new ByteArrayInputStream(content), content.length);
        } catch (IOException e) {
            throw failure("store " + name, e);
        }
    }

    @Override
    public Optional<StoredFile> read(String name) {
        try {
            FileChannel channel = FileChannel.open(file(name), StandardOpenOption.READ);
            try {
                return Optional.of(
                        new StoredFile(channel.size(), Channels.newInputStream(channel)));
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read " + name, e);
        }
    }

    @Override
    public boolean exists(String name) {
        return Files.isRegularFile(file(name));
    }

    @Override
    public void delete(String name) {
        Path file = file(name);
        try {
            Files.deleteIfExists(file);
            deleteEmptyFolders(file.getParent());
        } catch (IOException e) {
            throw failure("delete " + name, e);
        }
    }

    @Override
    public Stream<Entry> list(String folder) {
        return walk(file(folder));
    }

    private Stream<Entry> walk(Path folder) {
        try (Stream<Path> content = Files.list(folder)) {
            return content.toList().stream()
                    .flatMap(file -> Files.isDirectory(file) ? walk(file) : entry(file));
        } catch (NoSuchFileException | NotDirectoryException e) {
            return Stream.empty();
        } catch (IOException | UncheckedIOException e) {
            throw failure("list " + folder, e);
        }
    }

    private Stream<Entry> entry(Path file) {
        try {
            return Stream.of(new Entry(root.relativize(file).toString(), Files.size(file)));
        } catch (NoSuchFileException e) {
            return Stream.empty(); // Deleted in the meantime.
        } catch (IOException e) {
            throw failure("list " + file, e);
        }
    }

    private Path file(String name) {
        return root.resolve(StoredName.checked(name));
    }

    private void write(Path file, InputStream bytes, long length) throws IOException {
        if (Files.getFileStore(root).getUsableSpace() - reserve < length) {
            throw new StoreException("There is no space left in " + root, true, null);
        }
        Path written = Files.createFile(unfinished.resolve(Ids.next().toString()));
        try {
            try (FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE);
                    OutputStream out = Channels.newOutputStream(channel)) {
                bytes.transferTo(out);
                channel.force(true);
            }
            publish(written, file);
        } finally {
            Files.deleteIfExists(written);
        }
    }

    /** Moves a file into place and syncs the folder, because a database row relies on it. */
    private static void publish(Path written, Path file) throws IOException {
        Path folder = file.getParent();
        for (int attempt = 1; ; attempt++) {
            try {
                Files.createDirectories(folder);
                Files.move(
                        written,
                        file,
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
                break;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                // Another request has just deleted the empty folder; retry.
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
        try (FileChannel changed = FileChannel.open(folder, StandardOpenOption.READ)) {
            changed.force(true);
        } catch (NoSuchFileException e) {
            // The file was deleted already.
        }
    }

    private void deleteAbandoned() throws IOException {
        // Reads the file system's clock, which may differ from ours.
        Path clockProbe = Files.createFile(unfinished.resolve(Ids.next().toString()));
        long cutoffMillis = clockProbe.toFile().lastModified() - ABANDONED_AFTER.toMillis();
        Files.delete(clockProbe);
        try (Stream<Path> files = Files.list(unfinished)) {
            for (Path file : files.toList()) {
                if (file.toFile().lastModified() < cutoffMillis) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private void deleteEmptyFolders(@Nullable Path folder) {
        Path next = folder;
        // Stops at the first folder that is not empty.
        while (next != null && !next.equals(root) && next.toFile().delete()) {
            next = next.getParent();
        }
    }

    private static StoreException failure(String action, Exception cause) {
        boolean isFull =
                cause instanceof IOException
                        && String.valueOf(reason(cause))
                                .matches(".*(No space left|quota exceeded).*");
        return new StoreException("Failed to " + action, isFull, cause);
    }

    private static String reason(Exception cause) {
        return cause instanceof FileSystemException system && system.getReason() != null
                ? system.getReason()
                : String.valueOf(cause.getMessage());
    }
}
