package com.rechain.dao.voting.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipFile;

/**
 * Results and receipts that released versions have stored, read from their dumps and backups. Tests
 * check that this version still understands them.
 */
public final class ReleasedVotes {
    private static final Path VERSIONS = Path.of("e2e/src/test/resources/released");
    // Text of a statement in which quotes, backslashes and line breaks are escaped.
    private static final Pattern OBJECT = Pattern.compile("'(\\{[^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+)'");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

    private ReleasedVotes() {}

    /** The documents of all certified results. */
    public static List<JsonNode> results() {
        return objects("result");
    }

    /** The receipts of all ballots. */
    public static List<JsonNode> receipts() {
        return objects("ballot_revision").stream()
                .filter(object -> object.has("ballotHash"))
                .toList();
    }

    private static List<JsonNode> objects(String table) {
        try (Stream<Path> versions = Files.list(DaoRoot.path().resolve(VERSIONS))) {
            return versions.flatMap(version -> statements(version, table).lines())
                    .filter(line -> line.startsWith("INSERT INTO `%s` ".formatted(table)))
                    .flatMap(line -> OBJECT.matcher(line).results())
                    .map(text -> ESCAPED.matcher(text.group(1)).replaceAll("$1"))
                    .map(json -> StrictJson.parse(json).orElseThrow())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String statements(Path version, String table) {
        Path backup = version.resolve("backup.zip");
        try {
            return Files.exists(backup)
                    ? fromBackup(backup, table)
                    : fromDump(version.resolve("voting.sql.gz"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String fromBackup(Path backup, String table) throws IOException {
        try (ZipFile zip = new ZipFile(backup.toFile());
                InputStream entry = zip.getInputStream(zip.getEntry("voting/" + table + ".sql"))) {
            return new String(entry.readAllBytes(), UTF_8);
        }
    }

    private static String fromDump(Path dump) throws IOException {
        try (InputStream content = new GZIPInputStream(Files.newInputStream(dump))) {
            return new String(content.readAllBytes(), UTF_8);
        }
    }
}
