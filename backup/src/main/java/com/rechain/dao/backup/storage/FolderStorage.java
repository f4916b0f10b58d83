package com.rechain.dao.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Stores files in a local folder. Only their owner can read them; files that root writes get the
 * owner of the folder.
 */
final class FolderStorage implements Storage {
    private static final String HIDDEN_PREFIX = ".";
    private static final String UNFINISHED_SUFFIX = ".part";

    /** An unfinished file that is older than this was left by a killed process. */
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path root;

    FolderStorage(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public void forEachName(NameAction action) throws IOException {
        if (Files.isDirectory(root)) {
            Files.walkFileTree(root, new VisibleFileVisitor(root, action));
        }
    }

    @Override
    public Optional<InputStream> read(String name) throws IOException {
        try {
            return Optional.of(Files.newInputStream(path(name)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    @Override
    public PendingFile write(String name) throws IOException {
        Path file = path(name);
        Path folder = Objects.requireNonNull(file.getParent());
        createFolders(root.relativize(folder));
        deleteAbandoned(folder);
        Path temporary =
                file.resolveSibling(HIDDEN_PREFIX + file.getFileName() + UNFINISHED_SUFFIX);
        Files.deleteIfExists(temporary);
        Set<StandardOpenOption> create =
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        FileChannel channel = FileChannel.open(temporary, create, OWNER_ONLY);
        inheritOwner(temporary);
        return new PendingLocalFile(channel, temporary, file);
    }

    private static void deleteAbandoned(Path folder) throws IOException {
        long limit = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
        try (DirectoryStream<Path> unfinished =
                Files.newDirectoryStream(folder, HIDDEN_PREFIX + "*" + UNFINISHED_SUFFIX)) {
            for (Path file : unfinished) {
                if (file.toFile().lastModified() < limit) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private void createFolders(Path names) throws IOException {
        Files.createDirectories(root);
        Path folder = root;
        for (Path name : names) {
            folder = folder.resolve(name);
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
                inheritOwner(folder);
            }
        }
    }

    /** Gives a new file or folder the same owner as its parent folder. */
    private static void inheritOwner(Path created) throws IOException {
        UserPrincipal owner = Files.getOwner(created.getParent());
        if (!owner.equals(Files.getOwner(created))) {
            try {
                Files.setOwner(created, owner);
            } catch (FileSystemException _) {
                // Only root may change the owner. Other users keep the file as their own.
            }
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(path(name));
    }

    private Path path(String name) throws IOException {
        Path path = root.resolve(name).normalize();
        if (!path.startsWith(root) || path.equals(root)) {
            throw new IOException(name + " lies outside of " + root);
        }
        return path;
    }

    /** Skips hidden files, which are still being written, and files deleted during the walk. */
    private static final class VisibleFileVisitor extends SimpleFileVisitor<Path> {
        private final Path root;
        private final NameAction action;

        VisibleFileVisitor(Path root, NameAction action) {
            this.root = root;
            this.action = action;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(root) && isHidden(folder)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            if (attributes.isRegularFile() && !isHidden(file)) {
                action.accept(root.relativize(file).toString());
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        private static boolean isHidden(Path path) {
            return path.getFileName().toString().startsWith(HIDDEN_PREFIX);
        }
    }

    private static final class PendingLocalFile extends PendingFile {
        private final FileChannel channel;
        private final OutputStream out;
        private final Path temporary;
        private final Path file;

        PendingLocalFile(FileChannel channel, Path temporary, Path file) {
            this.channel = channel;
            this.out = Channels.newOutputStream(channel);
            this.temporary = temporary;
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
        }

        @Override
        public void complete() throws IOException {
            channel.force(true);
            channel.close();
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            channel.close();
            Files.deleteIfExists(temporary);
        }
    }
}
