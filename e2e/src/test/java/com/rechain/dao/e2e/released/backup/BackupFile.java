package com.rechain.dao.e2e.released.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The rows and files in a backup of format 1. */
final class BackupFile {
    /** The name under which the stored files appear as a table: file_id, name, content as hex. */
    static final String FILES = "files";

    private static final String NEWEST = "84c56053";
    private static final Pattern TABLE = Pattern.compile("(\\w+)/(\\w+)\\.sql");
    private static final Pattern FILE = Pattern.compile("files/files/([^/]+)/(.+)");
    private static final Set<String> ABOUT_THE_BACKUP = Set.of("manifest.json", "checksums.txt");

    private final Path path;
    private final SortedMap<String, List<Row>> tables = new TreeMap<>();

    private BackupFile(Path path) {
        this.path = path;
    }

    /** The backups of all released versions. */
    static List<BackupFile> all() throws IOException {
        Path folder = DaoRoot.path().resolve("e2e/src/test/resources/released");
        try (Stream<Path> releases = Files.list(folder)) {
            List<BackupFile> backups =
                    releases.sorted()
                            .map(release -> release.resolve("backup.zip"))
                            .filter(Files::exists)
                            .map(BackupFile::read)
                            .toList();
            assertThat(backups).as("backups in %s", folder).isNotEmpty();
            return backups;
        }
    }

    /**
     * The backups that this run restores: the newest, or with {@code -Ddao.releases=older} the
     * others.
     */
    static List<BackupFile> due() throws IOException {
        boolean older = "older".equals(System.getProperty("dao.releases"));
        return all().stream().filter(backup -> backup.toString().equals(NEWEST) != older).toList();
    }

    Path path() {
        return path;
    }

    /** The tables that have rows, such as {@code users.account}. */
    Set<String> tables() {
        return tables.keySet();
    }

    List<Row> rows(String table) {
        return tables.getOrDefault(table, List.of());
    }

    List<Row> rows(String table, String column, String value) {
        return rows(table).stream().filter(row -> row.is(column, value)).toList();
    }

    /** The only row with this value. */
    Row row(String table, String column, String value) {
        List<Row> rows = rows(table, column, value);
        assertThat(rows).as("%s with %s %s", table, column, value).hasSize(1);
        return rows.getFirst();
    }

    /** The commit of the release. */
    @Override
    public String toString() {
        return path.getName(path.getNameCount() - 2).toString();
    }

    private static BackupFile read(Path path) {
        BackupFile backup = new BackupFile(path);
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(path))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                backup.addEntry(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return backup;
    }

    private void addEntry(String name, byte[] content) {
        Matcher table = TABLE.matcher(name);
        Matcher file = FILE.matcher(name);
        if (table.matches()) {
            InsertParser.rows(new String(content, UTF_8))
                    .forEach(row -> add(table.group(1) + "." + table.group(2), row));
        } else if (file.matches()) {
            String hex = HexFormat.of().formatHex(content);
            add(
                    FILES,
                    new Row(
                            Map.of(
                                    "file_id",
                                    file.group(1),
                                    "name",
                                    file.group(2),
                                    "content",
                                    hex)));
        } else {
            assertThat(name).as("an entry of the backup").isIn(ABOUT_THE_BACKUP);
        }
    }

    private void add(String table, Row row) {
        tables.computeIfAbsent(table, _ -> new ArrayList<>()).add(row);
    }
}
