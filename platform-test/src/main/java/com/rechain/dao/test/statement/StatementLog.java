package com.rechain.dao.test.statement;

import com.mysql.cj.Query;
import com.mysql.cj.protocol.Resultset;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records one example of every statement that goes to a database, including its values, as a line
 * in a file that is read after the tests. Activated by {@code queryInterceptors} of a connection.
 */
public final class StatementLog implements StatementListener {
    /** Relative to the folder of the module under test. */
    public static final Path FILE = Path.of("target", "statements.sql");

    /** A system property. While it is set, nothing is recorded. */
    public static final String PAUSED = "dao.statements.paused";

    private static final Set<String> KNOWN = ConcurrentHashMap.newKeySet();

    public static void clear() {
        try {
            Files.deleteIfExists(FILE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <T extends Resultset> @Nullable T preProcess(Supplier<String> sql, Query query) {
        for (String text : StatementText.all(sql.get())) {
            if (System.getProperty(PAUSED) == null && KNOWN.add(StatementText.shape(text))) {
                appendLine(FILE, text);
            }
        }
        return null;
    }

    static synchronized void appendLine(Path file, String statement) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(
                    file,
                    StatementText.line(statement) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
