package com.rechain.dao.e2e.journey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backup.BackupProgram;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches all that the platform keeps for the choices of a secret vote, and of an open one. */
class SecrecyIT {
    private static final List<String> OPTIONS =
            List.of("A", "B", "C", "D", "E", "F", "G", "H", "I");
    private static final String OPEN = "[1,4,6,8]";
    private static final List<String> SECRET = List.of("[2,5,7,9]", "[2,3,5,8]", "[3,4,7,8]");

    private final Suite suite = Suite.get();

    @Test
    void noStoreHasAChoiceOfASecretVoteInWhichAVoterClosesTheAccount(@TempDir Path folder)
            throws Exception {
        Community community = Community.of(1);
        SignedIn leaving = community.members().getFirst();
        try (Socket redis =
                new Socket(InetAddress.getLoopbackAddress(), suite.backing().redis().port())) {
            CompletableFuture<String> commands = monitor(redis);
            Vote open = community.openVote(Duration.ofHours(1), "approval", OPTIONS, Map.of());
            community
                    .owner()
                    .api()
                    .put(open.path() + "/ballot", Map.of("choice", List.of(1, 4, 6, 8)))
                    .orFail();
            Vote secret =
                    community.openVote(
                            Community.SHORT.multipliedBy(2), "approval", OPTIONS, Community.SECRET);
            secret.castInSecret(leaving, SECRET.get(0));
            secret.castInSecret(community.owner(), SECRET.get(2));
            secret.castInSecret(community.owner(), SECRET.get(1));
            leaving.api().delete("/api/v1/users/me").orFail();
            secret.result();
            assertThat(Vote.scores(secret.tally()))
                    .containsExactly("0", "2", "1", "0", "2", "0", "1", "1", "1");
            assertThat(Verifier.verify(secret)).contains("VERIFIED");
            assertThat(List.of(open.ballots().size(), secret.ballots().size()))
                    .containsExactly(1, 2);
            redis.shutdownOutput();

            Map<String, String> stores =
                    Map.of(
                            "database",
                            database(),
                            "Kafka",
                            events(),
                            "Redis",
                            commands.get(),
                            "logs",
                            logs(),
                            "backup",
                            backup(folder));

            assertThat(SECRET).allSatisfy(choice -> assertThat(having(stores, choice)).isEmpty());
            assertThat(having(stores, OPEN)).contains("database", "Kafka", "backup");
            assertThat(stores.get("Redis").contains(secret.proposalId().toString())).isTrue();
            assertThat(stores.get("logs").contains("voting-service")).isTrue();
        }
    }

    /** Also with spaces and without brackets. */
    private static List<String> having(Map<String, String> stores, String choice) {
        Pattern written = Pattern.compile(choice.replaceAll("[\\[\\]]", "").replace(",", ", ?"));
        return stores.keySet().stream()
                .filter(name -> written.matcher(stores.get(name)).find())
                .toList();
    }

    /** Every command from now on, so also what expires or is only published. */
    private static CompletableFuture<String> monitor(Socket redis) throws IOException {
        redis.getOutputStream().write("MONITOR\r\n".getBytes(UTF_8));
        InputStream commands = redis.getInputStream();
        return CompletableFuture.supplyAsync(() -> text(commands), Thread::startVirtualThread);
    }

    private String database() throws SQLException {
        StringBuilder all = new StringBuilder();
        try (Connection connection = suite.backing().primary().connect();
                Statement sql = connection.createStatement()) {
            for (Schema schema : Schema.values()) {
                for (String table : cells(sql, "SHOW TABLES FROM " + schema.schemaName())) {
                    all.append(
                            cells(
                                    sql,
                                    "SELECT * FROM %s.`%s`"
                                            .formatted(
                                                    schema.schemaName(), table.replace(";", ""))));
                }
            }
        }
        return all.toString();
    }

    private static List<String> cells(Statement sql, String query) throws SQLException {
        List<String> cells = new ArrayList<>();
        try (ResultSet row = sql.executeQuery(query)) {
            while (row.next()) {
                for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
                    cells.add(row.getString(column) + ";");
                }
            }
        }
        return cells;
    }

    private String events() {
        KafkaProbe kafka = new KafkaProbe(suite.backing());
        return Stream.of("user-events", "proposal-events", "voting-events")
                .flatMap(topic -> kafka.all(topic, _ -> true).stream())
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
    }

    private String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (ServiceInstance instance : suite.fleet().instances()) {
            all.append(
                    new String(
                            Files.readAllBytes(instance.server().process().log().path()), UTF_8));
        }
        return all.toString();
    }

    private String backup(Path folder) throws IOException {
        File file = folder.resolve("backup.zip").toFile();
        assertThat(
                        new BackupProgram(DaoRoot.path(), suite.backing(), suite.files())
                                .run(Redirect.INHERIT, "backup", file.toString()))
                .isZero();
        StringBuilder all = new StringBuilder();
        try (ZipFile zip = new ZipFile(file)) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                all.append(text(zip.getInputStream(entry)));
            }
        }
        return all.toString();
    }

    private static String text(InputStream bytes) {
        try {
            return new String(bytes.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
