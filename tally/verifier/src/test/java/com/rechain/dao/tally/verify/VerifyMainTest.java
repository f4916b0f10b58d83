package com.rechain.dao.tally.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verifier refuses unusable input and names the cause. ArchiveIT has real archives. */
class VerifyMainTest {
    private static final String RECEIPT =
            """
            {"ballotHash":"00","castAt":"2026-12-24T18:00:00Z","choice":1,"nonce":"00",
            "proposalId":"0198f6a2-7c00-7000-8000-00000000a001","reasonHash":null,"revision":1,"rulesHash":"00",
            "voterId":"0198f6a2-7c00-7000-8000-00000000a002","weight":"1"}
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.zip b.zip | Name one archive",
                "a.zip --recipe r | --recipe is not an option",
                "a.zip --receipt | --receipt needs a value",
                "a.zip --receipt none.json | There is no file none.json",
                "a.zip --receipt pom.xml | pom.xml is no receipt: The text is not valid JSON (line 1,",
                "a.zip --checkpoint pom.xml | pom.xml is no checkpoint",
                "a.zip --witness w | w is no verifier key",
                "a.zip --log example.org | example.org is no address",
                "a.zip --token 0xab | --token needs the id of a chain",
                "a.zip --scan | --scan needs a node",
                "a.zip --rpc wss:key | --rpc needs the URL of a node",
                "a.zip --rpc=key | --rpc=... is not an option",
                "none.zip | There is no file none.zip",
                "pom.xml | pom.xml is not the whole archive",
                "https://vote.example.org/s/club | is not the address of a proposal"
            })
    void aWrongCommandIsExplained(String words, String message) throws InterruptedException {
        assertThat(refusal(words.split(" "))).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aReceiptIsReadAsWindowsSavesIt(String charset) throws Exception {
        Path file =
                Files.write(
                        folder.resolve("receipt.json"),
                        ("\uFEFF" + RECEIPT.replace("\n", "\r\n")).getBytes(charset));

        assertThat(refusal("none.zip", "--receipt", file.toString()))
                .startsWith("There is no file none.zip");
    }

    @Test
    void spacesAtTheEndOfALineAreNoPartOfAFile() throws Exception {
        Path file = Files.writeString(folder.resolve("checkpoint"), "a log  \r\n7 \r");

        assertThat(VerifyOptions.readTextFile(file.toString())).isEqualTo("a log\n7\n");
    }

    @Test
    void anArchiveOfAnotherFormatIsRefused() throws Exception {
        Path file = folder.resolve("later.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("vote.json"));
            zip.write("{\"format\":6}".getBytes(UTF_8));
        }

        assertThat(refusal(file.toString()))
                .startsWith("vote.json cannot be read: its format is 6");
    }

    private static String refusal(String... words) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        assertThat(VerifyMain.run(words, null, out, out)).isEqualTo(2);
        return output.toString(UTF_8);
    }
}
