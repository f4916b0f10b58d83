package com.rechain.dao.perf.queries;

import com.rechain.dao.perf.queries.Placeholders.ComparedColumn;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses parameters that match stored rows. A parameter that is compared with an id or another
 * indexed column gets a stored value. Columns with the same name get the same value, from the
 * largest table that has it. The expiry of old rows gets an old time, because it runs often and
 * finds few. Other times are now, and other parameters keep the value from the test.
 */
record ParameterBinder(SchemaSamples samples) {
    private static final String SEARCHED = "+treasury*";

    /** The statements that delete expired rows, or find the end of the next batch of them. */
    private static final Pattern EXPIRY =
            Pattern.compile(
                    "(DELETE|SELECT \\w+) .*FROM \\w+ WHERE \\w+ <=? \\?( LIMIT \\d+| ORDER BY .* OFFSET \\d+)?");

    List<@Nullable Object> values(RecordedStatement statement) {
        Map<String, String> tables = Placeholders.tables(statement.sql());
        List<ComparedColumn> compared = Placeholders.of(statement.sql());
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < compared.size(); i++) {
            String recorded =
                    i < statement.parameters().size() ? statement.parameters().get(i) : "null";
            boolean isCutoff =
                    recorded.startsWith("time") && EXPIRY.matcher(statement.shape()).matches();
            values.add(
                    isCutoff
                            ? LocalDateTime.now(ZoneOffset.UTC).minusYears(1)
                            : value(compared.get(i), recorded, tables));
        }
        return values;
    }

    private @Nullable Object value(
            ComparedColumn comparison, String recorded, Map<String, String> tables) {
        if (comparison.operator().equals("AGAINST")) {
            return SEARCHED;
        }
        Optional<String> table = table(comparison, tables);
        boolean looksUp =
                recorded.startsWith("bytes:")
                        || (recorded.startsWith("text:")
                                && table.filter(name ->
                                                samples.isSelective(name, comparison.name()))
                                        .isPresent());
        if (looksUp && table.isPresent()) {
            Object stored = samples.value(table.get(), comparison.name());
            if (stored != null) {
                return stored;
            }
        }
        return asRecorded(recorded);
    }

    /** The largest table of the statement that may have the column. */
    private Optional<String> table(ComparedColumn comparison, Map<String, String> tables) {
        String named = tables.get(comparison.qualifier());
        boolean everywhere = comparison.name().endsWith("_id") || named == null;
        return tables.values().stream()
                .filter(name -> everywhere || name.equals(named))
                .filter(name -> samples.has(name, comparison.name()))
                .max(Comparator.comparing(name -> samples.sizes().getOrDefault(name, 0L)));
    }

    private static @Nullable Object asRecorded(String recorded) {
        String value = recorded.substring(recorded.indexOf(':') + 1);
        return switch (recorded.replaceFirst(":.*", "")) {
            case "bytes" -> new byte[Integer.parseInt(value)];
            case "number" -> new BigDecimal(value);
            case "text" -> value;
            case "time" -> LocalDateTime.now(ZoneOffset.UTC);
            default -> null;
        };
    }
}
