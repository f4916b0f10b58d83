package com.rechain.dao.test.statement;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * SQL text in compiled code, whether it was ever issued or not: a whole statement, or a part that
 * is combined with others. Our SQL has its keywords in capitals; other text is Hibernate's query
 * language.
 *
 * @param site the class that contains it
 * @param text the text on one line
 */
public record WrittenSql(String site, String text) {

    private static final Pattern STATEMENT =
            Pattern.compile(
                    "[\\s\u0001(]*(SELECT|INSERT|UPDATE|DELETE(?! /\\w)|REPLACE)\\b[ (\n].*",
                    Pattern.DOTALL);
    private static final Pattern PART =
            Pattern.compile(
                    "[\\s\u0001,]*(AND|OR|FROM|((LEFT|INNER|STRAIGHT) )?JOIN|ON|SET|VALUES|WHERE|(GROUP|ORDER) BY|HAVING|LIMIT"
                            + "|UNION|FOR UPDATE|LOCK IN|FORCE INDEX|ON DUPLICATE KEY)\\b[ (\n].*",
                    Pattern.DOTALL);

    /**
     * Placeholders: for another text, in strings that the compiler joins (U+0001) or in a format;
     * for a percent sign; and for a parameter.
     */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(\u0001|%(?:\\d\\$)?[sd])|(%%)|(:[a-zA-Z]\\w*|\\?\\d+)");

    private static final Pattern SPACES = Pattern.compile("\\s+");

    // Caches, because every text is compared with every statement.
    private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();
    private static final Map<String, String> LINES = new ConcurrentHashMap<>();

    /** Finds all SQL in the classes below a folder. */
    public static List<WrittenSql> in(Path classes) {
        try (Stream<Path> files = Files.walk(classes)) {
            List<WrittenSql> all = new ArrayList<>();
            for (Path file : files.filter(file -> file.toString().endsWith(".class")).toList()) {
                String site =
                        classes.relativize(file).toString().replaceAll("(\\$.*)?\\.class$", "");
                texts(file)
                        .filter(text ->
                                STATEMENT.matcher(text).matches() || PART.matcher(text).matches())
                        .map(text -> new WrittenSql(site.replace('/', '.'), onOneLine(text)))
                        .distinct()
                        .forEach(all::add);
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether this is the beginning of a statement. */
    public boolean isStatement() {
        return STATEMENT.matcher(text).matches();
    }

    /** Whether {@code sql}, which was issued, contains this text. */
    public boolean isPartOf(String sql) {
        return PATTERNS.computeIfAbsent(text, _ -> pattern())
                .matcher(LINES.computeIfAbsent(sql, WrittenSql::onOneLine))
                .find();
    }

    private Pattern pattern() {
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        for (Matcher placeholder = PLACEHOLDER.matcher(text);
                placeholder.find();
                end = placeholder.end()) {
            pattern.append(Pattern.quote(text.substring(end, placeholder.start())));
            if (placeholder.group(1) != null) {
                pattern.append(".*");
            } else {
                pattern.append(placeholder.group(2) != null ? "%" : "\\?");
            }
        }
        return Pattern.compile(pattern.append(Pattern.quote(text.substring(end))).toString());
    }

    private static Stream<String> texts(Path file) throws IOException {
        return StreamSupport.stream(ClassFile.of().parse(file).constantPool().spliterator(), false)
                .filter(StringEntry.class::isInstance)
                .map(entry -> ((StringEntry) entry).stringValue());
    }

    private static String onOneLine(String text) {
        return SPACES.matcher(text).replaceAll(" ").strip();
    }
}
