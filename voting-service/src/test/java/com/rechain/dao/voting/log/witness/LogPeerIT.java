package com.rechain.dao.voting.log.witness;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.voting.log.LogReads;
import com.rechain.dao.voting.support.LogSettings;
import com.rechain.dao.voting.support.PublicLog;
import com.rechain.dao.voting.support.Votes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs of others read our log and cosign it: Tessera's fsck, and litewitness. */
@QuarkusTest
class LogPeerIT {
    private static final Path PEERS =
            Path.of(System.getProperty("user.home"), ".cache", "rechain-dao", "log-peers");

    @Inject Primary primary;
    @Inject LogReads log;

    private final List<Process> started = new ArrayList<>();
    private Path folder;

    @BeforeEach
    void needsThePeers(@TempDir Path temporary) {
        assumeTrue(
                Stream.of("fsck", "litewitness", "witnessctl")
                        .allMatch(name -> Files.isExecutable(PEERS.resolve(name))),
                "needs fsck and litewitness: voting-service/src/test/install-log-peers, with Go and openssh-client");
        folder = temporary;
    }

    @AfterEach
    void stopThePeers() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void anIndependentClientChecksEveryTile() throws Exception {
        for (int i = 0; i < 14; i++) {
            PublicLog.grow(primary, 5_000);
        }
        NoteKey key = PublicLog.key("checkpoints");

        assertThat(fsck(key)).contains("Successfully fsck'd log");
        assertThat(fsck(NoteKey.of(key.name(), new byte[32]))).doesNotContain("Successfully");
    }

    @Test
    void anIndependentWitnessCosignsAsTheLogGrows() throws Exception {
        String witness = startWitness();
        NoteKey key = NoteKey.parse(witness.split(" ", -1)[0]).orElseThrow().forCosignatures();
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        LogSettings settings = new LogSettings(Optional.empty(), Optional.of(List.of(witness)));

        for (int growth : new int[] {3, 700}) {
            PublicLog.grow(primary, growth);
            long size = PublicLog.checkpoint().size();
            // A new one each time, which learns from the witness what it has cosigned.
            CosignatureCollector witnessing =
                    new CosignatureCollector(settings, log, primary, metrics);
            Votes.await(() -> cosignedSize(witnessing, key) >= size);
        }
    }

    private static long cosignedSize(CosignatureCollector witnessing, NoteKey key) {
        try {
            witnessing.collect();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return SignedNote.parse(given().get("/log/witnessed").asString())
                .filter(note -> note.signatureBy(key).isPresent())
                .flatMap(Checkpoint::in)
                .map(Checkpoint::size)
                .orElse(0L);
    }

    private String fsck(NoteKey key) throws Exception {
        Path file = Files.writeString(folder.resolve("log.vkey"), key.toString());
        return run(
                peer("fsck"),
                "--ui=false",
                "--storage_url=http://127.0.0.1:" + RestAssured.port + "/log/",
                "--public_key=" + file);
    }

    /** Starts a witness that knows our log, and returns it as the setting names it. */
    private String startWitness() throws Exception {
        NoteKey ours = PublicLog.key("checkpoints");
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "key");
        start("ssh-agent", "-D", "-a", folder.resolve("agent").toString());
        Votes.await(() -> Files.exists(folder.resolve("agent")));
        run("ssh-add", "key");
        run(peer("witnessctl"), "add-log", "-db", "witness.db", "-origin", ours.name());
        run(
                peer("witnessctl"),
                "add-key",
                "-db",
                "witness.db",
                "-origin",
                ours.name(),
                "-key",
                ours.toString());
        String fingerprint = run("ssh-keygen", "-l", "-f", "key.pub").split(" ", -1)[1];
        String address = "127.0.0.1:" + freePort();
        start(
                peer("litewitness"),
                "-name",
                "witness.example",
                "-db",
                "witness.db",
                "-ssh-agent",
                "agent",
                "-key",
                fingerprint,
                "-listen",
                address);
        byte[] blob =
                Base64.getDecoder()
                        .decode(Files.readString(folder.resolve("key.pub")).split(" ", -1)[1]);
        return NoteKey.of(
                                "witness.example",
                                Arrays.copyOfRange(blob, blob.length - 32, blob.length))
                        .forCosignatures()
                + " http://"
                + address;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private String run(String... words) throws Exception {
        Path output = folder.resolve("output-" + started.size());
        assertThat(start(words).waitFor(3, TimeUnit.MINUTES)).as("%s has ended", words[0]).isTrue();
        return Files.readString(output);
    }

    private Process start(String... words) throws IOException {
        ProcessBuilder process =
                new ProcessBuilder(words)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("output-" + started.size()).toFile());
        process.environment().put("SSH_AUTH_SOCK", folder.resolve("agent").toString());
        started.add(process.start());
        return started.getLast();
    }

    private static String peer(String name) {
        return PEERS.resolve(name).toString();
    }
}
