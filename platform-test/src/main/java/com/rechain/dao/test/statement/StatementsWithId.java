package com.rechain.dao.test.statement;

import com.mysql.cj.BindValue;
import com.rechain.dao.platform.id.Ids;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Collects the statements that a service issues with a given id, such as a person's, among their
 * parameters.
 */
public final class StatementsWithId {
    // A system property and a file, because the driver and the test may have different class
    // loaders.
    private static final String WANTED = "dao.statements.about";
    private static final Path FILE = Path.of("target", "statements-about.sql");

    private StatementsWithId() {}

    /** The statements with {@code id} that are issued while {@code work} runs, one on each line. */
    public static List<String> during(UUID id, Runnable work) {
        try {
            Files.deleteIfExists(FILE);
            System.setProperty(WANTED, id.toString());
            work.run();
            return Files.exists(FILE) ? Files.readAllLines(FILE) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            System.clearProperty(WANTED);
        }
    }

    static void recordIfWanted(String sql, BindValue... parameters) {
        String wanted = System.getProperty(WANTED);
        if (wanted == null) {
            return;
        }
        byte[] id = Ids.toBytes(UUID.fromString(wanted));
        if (Arrays.stream(parameters).anyMatch(parameter -> isId(parameter, id))) {
            StatementLog.appendLine(FILE, sql);
        }
    }

    private static boolean isId(BindValue parameter, byte[] id) {
        return !parameter.isNull()
                && parameter.getValue() instanceof byte[] bytes
                && Arrays.equals(bytes, id);
    }
}
