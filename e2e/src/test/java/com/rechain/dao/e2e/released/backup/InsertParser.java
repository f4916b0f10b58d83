package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/** Reads the rows in the INSERT statements of a backup. */
final class InsertParser {
    private static final String NULL = "NULL";
    private static final Pattern INSERT =
            Pattern.compile("INSERT INTO `\\w+` \\(`(.+?)`\\) VALUES (.+);", Pattern.DOTALL);
    private static final Pattern VALUE = Pattern.compile("'(?:[^'\\\\]++|\\\\.)*+'|[\\w.+-]+");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");
    private static final Pattern ID = Pattern.compile("0x(.{8})(.{4})(.{4})(.{4})(.{12})");
    private static final Pattern TIME = Pattern.compile("'([\\d-]{10}) ([\\d:.]{8,15})'");

    private InsertParser() {}

    static List<Row> rows(String statements) {
        return statements
                .lines()
                .filter(line -> line.startsWith("INSERT"))
                .flatMap(line -> rowsOfStatement(line).stream())
                .toList();
    }

    private static List<Row> rowsOfStatement(String statement) {
        Matcher insert = INSERT.matcher(statement);
        assertThat(insert.matches()).as(statement).isTrue();
        List<String> columns = List.of(insert.group(1).split("`, `", -1));
        return VALUE.matcher(insert.group(2))
                .results()
                .map(MatchResult::group)
                .gather(Gatherers.windowFixed(columns.size()))
                .map(literals -> row(columns, literals))
                .toList();
    }

    private static Row row(List<String> columns, List<String> literals) {
        Map<String, String> values = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            String literal = literals.get(i);
            values.put(columns.get(i), literal.equals(NULL) ? Row.NULL : value(literal));
        }
        return new Row(values);
    }

    /** A value as the API writes it. */
    private static String value(String literal) {
        Matcher time = TIME.matcher(literal);
        Matcher id = ID.matcher(literal);
        if (time.matches()) {
            return Instant.parse(time.replaceFirst("$1T$2Z")).toString();
        }
        if (literal.startsWith("'")) {
            return ESCAPED.matcher(literal.substring(1, literal.length() - 1))
                    .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
        }
        return id.matches() ? id.replaceFirst("$1-$2-$3-$4-$5") : literal.replaceFirst("^0x", "");
    }

    private static String unescaped(String letter) {
        return switch (letter) {
            case "n" -> "\n";
            case "r" -> "\r";
            case "0" -> "\0";
            case "Z" -> "\032";
            default -> letter;
        };
    }
}
