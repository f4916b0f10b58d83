package com.rechain.dao.media.processing.virus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.processing.virus.ScanResult.Clean;
import com.rechain.dao.media.processing.virus.ScanResult.Infected;
import com.rechain.dao.media.processing.virus.ScanResult.Unknown;
import com.rechain.dao.test.fake.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VirusScannerTest {
    @TempDir Path folder;

    @Test
    void aFileIsSentInBlocks() throws IOException {
        byte[] content = "0123456789".repeat(20_000).getBytes(UTF_8);
        try (FakeClamd clamd = FakeClamd.answering("stream: OK\0")) {
            assertThat(scan(clamd.port(), content)).isEqualTo(new Clean());

            assertThat(clamd.received()).isEqualTo(content);
        }
    }

    @Test
    void aVirusHasAName() throws IOException {
        try (FakeClamd clamd = FakeClamd.answering("stream: Eicar-Test-Signature FOUND\0")) {
            assertThat(scan(clamd.port(), new byte[10]))
                    .isEqualTo(new Infected("Eicar-Test-Signature"));
        }
    }

    @Test
    void withoutAClearAnswerNothingIsKnown() throws IOException {
        try (FakeClamd clamd = FakeClamd.answering("INSTREAM size limit exceeded. ERROR\0")) {
            assertThat(scan(clamd.port(), new byte[10])).isInstanceOf(Unknown.class);
        }
        try (FakeClamd clamd = FakeClamd.answering("")) {
            assertThat(scan(clamd.port(), new byte[10])).isInstanceOf(Unknown.class);
        }
    }

    @Test
    void aScannerThatIsAwayIsUnknownToo() throws IOException {
        FakeClamd clamd = FakeClamd.answering("stream: OK\0");
        clamd.close();

        assertThat(scan(clamd.port(), new byte[10])).isInstanceOf(Unknown.class);
    }

    @Test
    void withoutAScannerEverythingIsClean() throws IOException {
        VirusScanner scanner = new VirusScanner(TestSettings.of(MediaConfig.class, Map.of()));

        assertThat(scanner.scan(Files.write(folder.resolve("file"), new byte[10])))
                .isEqualTo(new Clean());
    }

    private ScanResult scan(int port, byte[] content) throws IOException {
        MediaConfig config =
                TestSettings.of(
                        MediaConfig.class,
                        Map.of(
                                "dao.media.clamd.host",
                                "127.0.0.1",
                                "dao.media.clamd.port",
                                Integer.toString(port)));
        return new VirusScanner(config).scan(Files.write(folder.resolve("file"), content));
    }
}
