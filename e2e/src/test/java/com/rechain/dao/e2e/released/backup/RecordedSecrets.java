package com.rechain.dao.e2e.released.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** The secrets with which releases wrote their backups. They seal the keys of log and votes. */
final class RecordedSecrets {
    private static final String TEXT = "this test value protects nothing";

    private RecordedSecrets() {}

    static void writeTo(Path state) throws IOException {
        Files.write(
                state.resolve("secrets.properties"),
                List.of(
                        line("internal", TEXT),
                        line("public-log", TEXT + ": public-log"),
                        line("secret-ballots", TEXT + ": secret-ballots")));
    }

    private static String line(String name, String text) {
        return name + "=" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
