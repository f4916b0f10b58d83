package com.rechain.dao.perf.queries;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Finds tables with too few rows for a check of their plans. A scan of a small table is no finding,
 * so every table that a statement reads must have volume, or a reason why it needs none.
 *
 * @param reasons by table
 */
public record SmallTables(StatementCatalogue catalogue, Map<String, String> reasons) {
    /** Uses the statements and reasons that are committed in the repository at {@code root}. */
    public static SmallTables in(Path root) {
        Path file = root.resolve("perf/queries/small-tables.yaml");
        try {
            return new SmallTables(
                    StatementCatalogue.in(root),
                    new YAMLMapper()
                            .readValue(file.toFile(), new TypeReference<Map<String, String>>() {}));
        } catch (IOException _) {
            throw new UsageException(file + " is missing, or does not map tables to reasons.");
        }
    }

    /**
     * The tables that break the rule.
     *
     * @param sizes the number of rows for each table of the schema
     */
    public List<String> withoutReason(Schema schema, Map<String, Long> sizes) {
        return catalogue.of(schema).stream()
                .filter(RecordedStatement::hasPlan)
                .flatMap(statement -> Placeholders.tables(statement.sql()).values().stream())
                .filter(table ->
                        sizes.getOrDefault(table, Long.MAX_VALUE) <= QueryPlan.MAX_SCANNABLE_ROWS)
                .filter(table -> !reasons.containsKey(table))
                .distinct()
                .sorted()
                .toList();
    }
}
