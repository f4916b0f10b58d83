package com.rechain.dao.test.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.mysql.cj.BindValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records the statements of this JVM in {@code target/statements.jsonl}, one line for each shape. A
 * statement is left out if the innermost of our classes on the stack is test code.
 */
final class RecordedStatements {
    private static final Path FILE = Path.of("target", "statements.jsonl");
    private static final Pattern DATA_STATEMENT =
            Pattern.compile(
                    "(?i)^[\\s(]*(?:select|insert|update|delete|replace)\\b.*", Pattern.DOTALL);
    private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();
    // SQL texts already handled. Computing a shape costs more than running most statements.
    private static final Set<String> HANDLED = ConcurrentHashMap.newKeySet();
    private static final int MAX_HANDLED = 5_000;
    // Longer statements are skipped. They are batches with the same shape as one row, and too long
    // for regular expressions.
    private static final int MAX_LENGTH = 20_000;
    private static final String OURS = "com.rechain.dao.";
    // Shared SQL code is skipped on the stack, because every statement passes through it.
    private static final Pattern SHARED_SQL_CODE =
            Pattern.compile(
                    "com\\.rechain\\.dao\\.(\\w+|platform\\.storage)\\.(database|sql)\\..*");
    private static final Pattern GENERATED_SUFFIX =
            Pattern.compile("(_Subclass|_ClientProxy|\\$.*)$");
    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.DROP_METHOD_INFO);

    private static boolean begun;

    private RecordedStatements() {}

    static void recordAll(@Nullable String whole, BindValue... all) {
        if (whole == null || HANDLED.contains(whole)) {
            return;
        }
        List<String> statements = StatementText.all(whole);
        int from = 0;
        for (String sql : statements) {
            int to =
                    statements.size() == 1
                            ? all.length
                            : Math.min(
                                    all.length,
                                    from + (int) sql.chars().filter(c -> c == '?').count());
            recordOne(sql, Arrays.copyOfRange(all, from, to));
            from = to;
        }
    }

    private static void recordOne(String sql, BindValue... parameters) {
        if (sql.length() > MAX_LENGTH || HANDLED.contains(sql)) {
            return;
        }

        String shape = StatementShape.of(sql);
        if (!DATA_STATEMENT.matcher(sql).matches() || SEEN.contains(shape)) {
            markHandled(sql);
            return;
        }
        Optional<String> site = site();
        if (site.filter(name -> !isTest(name)).isPresent() && SEEN.add(shape)) {
            write(line(sql, shape, site.get(), parameters));
        }
    }

    private static void markHandled(String sql) {
        if (HANDLED.size() < MAX_HANDLED) {
            HANDLED.add(sql);
        }
    }

    /** The innermost of our classes that issued the statement. */
    private static Optional<String> site() {
        return STACK.walk(frames ->
                frames.map(StackWalker.StackFrame::getClassName)
                        .filter(name -> name.startsWith(OURS))
                        .filter(name -> !name.startsWith(OURS + "test.statement."))
                        .filter(name -> !name.startsWith(OURS + "platform.runtime.measure."))
                        .filter(name -> !SHARED_SQL_CODE.matcher(name).matches())
                        .map(name -> GENERATED_SUFFIX.matcher(name).replaceAll(""))
                        .findFirst());
    }

    private static boolean isTest(String name) {
        return name.startsWith(OURS + "test.")
                || Files.exists(Path.of("target/test-classes", name.replace('.', '/') + ".class"));
    }

    private static String line(String sql, String shape, String site, BindValue... parameters) {
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        line.put("shape", shape);
        line.put("site", site.substring(OURS.length()));
        line.put("sql", sql.replaceAll("\\s+", " ").strip());
        ArrayNode values = line.putArray("parameters");
        for (BindValue parameter : parameters) {
            values.add(value(parameter));
        }
        return line + "\n";
    }

    /**
     * Only the length of ids and hashes is recorded, because their values mean nothing elsewhere.
     */
    private static String value(BindValue parameter) {
        return switch (parameter.isNull() ? null : parameter.getValue()) {
            case null -> "null";
            case byte[] bytes -> "bytes:" + bytes.length;
            case Boolean flag -> "number:" + (flag ? 1 : 0);
            case Number number -> "number:" + number;
            case String text -> "text:" + text;
            case Object _ -> "time";
        };
    }

    private static synchronized void write(String line) {
        try {
            Files.createDirectories(FILE.getParent());
            if (!begun) {
                // Discard the statements of an earlier build.
                Files.deleteIfExists(FILE);
                begun = true;
            }
            Files.writeString(FILE, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
