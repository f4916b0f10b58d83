package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.secret.archive.PublicData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds an archive's files, in the original ZIP, an unpacked folder, or a repacked ZIP. */
final class ArchiveContents {
    private static final int MAX_FILES = 1_000;
    private static final short UNICODE_PATH = 0x7075;

    /** In the ZIP extra field "Unicode Path", the name follows a version and a checksum. */
    private static final int NAME_OFFSET = 5;

    private static final Set<String> NAMES =
            Stream.of(ArchiveFile.values())
                    .map(file -> key(file.path()))
                    .collect(Collectors.toSet());

    private static final Pattern NESTED =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}[.]zip");
    private static final Pattern MEETING_ONLY_FILES =
            Pattern.compile("(meeting|notes)[.]json|journal[.]jsonl|.*[.]zip");
    private static final Pattern SHARED_FILES =
            Pattern.compile(
                    "(keys|checkpoint|consistency|entries|inclusion)[.]txt|records[.]jsonl|readme[.]html");

    /** Files that macOS and Windows add. */
    private static final Pattern OS_METADATA_FILES =
            Pattern.compile("[.]_.*|[.]ds_store|thumbs[.]db|desktop[.]ini");

    private final Map<String, PublicData.Source> files = new HashMap<>();
    private final List<String> others = new ArrayList<>();

    private ArchiveContents() {}

    static ArchiveContents of(ZipFile zip) {
        ArchiveContents contents = new ArchiveContents();
        zip.stream()
                .forEach(entry ->
                        names(entry)
                                .forEach(name ->
                                        contents.add(name, () -> zip.getInputStream(entry))));
        return contents;
    }

    static ArchiveContents of(Path folder) throws IOException {
        ArchiveContents contents = new ArchiveContents();
        try (Stream<Path> paths = Files.walk(folder, 3)) {
            paths.filter(Files::isRegularFile)
                    .forEach(path ->
                            contents.add(
                                    folder.relativize(path).toString(),
                                    () -> Files.newInputStream(path)));
        }
        return contents;
    }

    boolean has(ArchiveFile file) {
        return files.containsKey(key(file.path()));
    }

    boolean isOfMeeting() {
        return has(ArchiveFile.MEETING) && !has(ArchiveFile.VOTE);
    }

    Set<UUID> votes() {
        return files.keySet().stream()
                .filter(NESTED.asMatchPredicate())
                .map(name -> UUID.fromString(name.replace(".zip", "")))
                .collect(Collectors.toSet());
    }

    InputStream open(String path) throws IOException {
        PublicData.Source source = files.get(key(path));
        if (source == null) {
            throw new IOException("the archive has no such file");
        }
        return source.open();
    }

    /** The files that no check reads; none if this is no archive at all. */
    List<String> others() {
        Stream<String> misplaced =
                files.keySet().stream()
                        .filter(name ->
                                !SHARED_FILES.matcher(name).matches()
                                        && MEETING_ONLY_FILES.matcher(name).matches()
                                                != isOfMeeting());
        return has(ArchiveFile.VOTE) || isOfMeeting()
                ? Stream.concat(others.stream(), misplaced).toList()
                : List.of();
    }

    /** Refuses duplicate names, because unzip tools differ in which file they keep. */
    private void add(String path, PublicData.Source source) {
        String name = key(path);
        if (NAMES.contains(name) || NESTED.matcher(name).matches()) {
            if (files.put(name, source) != null) {
                throw new Archive.UnreadableException(
                        name, new IOException("there are two files of this name"));
            }
        } else if (!name.isEmpty() && !OS_METADATA_FILES.matcher(name).matches()) {
            others.add(path);
        }
        if (others.size() > MAX_FILES) {
            throw new Archive.UnreadableException(
                    "The archive", new IOException("it has more than 1,000 files"));
        }
    }

    /** Some programs unpack an entry under a second name, from an extra field. */
    private static List<String> names(ZipEntry entry) {
        List<String> names = new ArrayList<>(List.of(entry.getName()));
        ByteBuffer extra =
                ByteBuffer.wrap(Objects.requireNonNullElse(entry.getExtra(), new byte[0]))
                        .order(ByteOrder.LITTLE_ENDIAN);
        while (extra.remaining() >= Integer.BYTES) {
            short kind = extra.getShort();
            byte[] field = new byte[Math.min(extra.getChar(), extra.remaining())];
            extra.get(field);
            if (kind == UNICODE_PATH && field.length > NAME_OFFSET) {
                names.add(
                        new String(
                                field,
                                NAME_OFFSET,
                                field.length - NAME_OFFSET,
                                StandardCharsets.UTF_8));
            }
        }
        Set<String> seen = new HashSet<>();
        return names.stream().filter(name -> seen.add(key(name))).toList();
    }

    private static String key(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1)
                .toLowerCase(Locale.ROOT);
    }
}
