package com.rechain.dao.perf.queries;

import com.rechain.dao.perf.platform.Sql;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tables of a schema with their sizes, their indexes, and a sample row each. The sample comes
 * from the largest group of rows with the same first key column, where plans are slowest.
 */
final class SchemaSamples {
    private final Map<String, Long> sizes = new HashMap<>();
    private final Map<String, List<Index>> indexes = new HashMap<>();
    private final Map<String, Map<String, Object>> rows = new HashMap<>();
    private final Set<String> foreignKeyColumns = new HashSet<>();

    /**
     * An index.
     *
     * @param distinct the server's estimate of the number of values in its first column
     */
    record Index(String table, String name, boolean unique, List<String> columns, long distinct) {}

    SchemaSamples(Sql schema) {
        refreshStatistics(schema);
        readIndexes(schema);
        readForeignKeys(schema);
        for (String table : indexes.keySet()) {
            long size = schema.queryLong("SELECT COUNT(*) FROM " + table);
            sizes.put(table, size);
            rows.put(table, size == 0 ? Map.of() : row(schema, table, size));
        }
    }

    Map<String, Long> sizes() {
        return sizes;
    }

    List<Index> indexes() {
        return indexes.values().stream().flatMap(List::stream).toList();
    }

    boolean has(String table, String column) {
        return rows.getOrDefault(table, Map.of()).containsKey(column);
    }

    @Nullable Object value(String table, String column) {
        return rows.getOrDefault(table, Map.of()).get(column);
    }

    /** Whether a foreign key needs the index. */
    boolean isForForeignKey(Index index) {
        return foreignKeyColumns.contains(index.table() + "." + index.columns().getFirst());
    }

    /** Whether an index begins with the column and has many different values. */
    boolean isSelective(String table, String column) {
        return indexes.getOrDefault(table, List.of()).stream()
                .anyMatch(index ->
                        index.columns().getFirst().equals(column) && index.distinct() > 40);
    }

    /** Right after a seed, the planner can still take a table for empty. */
    private static void refreshStatistics(Sql schema) {
        String sql =
                "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()";
        schema.queryStrings(sql).forEach(table -> schema.execute("ANALYZE TABLE " + table));
    }

    private void readIndexes(Sql schema) {
        String sql =
                """
                SELECT table_name, index_name, non_unique, column_name, COALESCE(cardinality, 0) FROM information_schema.statistics
                WHERE table_schema = DATABASE() ORDER BY table_name, index_name, seq_in_index\
                """;
        schema.forEachRow(sql, this::add);
    }

    private void readForeignKeys(Sql schema) {
        String sql =
                """
                SELECT table_name, column_name FROM information_schema.key_column_usage
                WHERE table_schema = DATABASE() AND referenced_table_name IS NOT NULL AND ordinal_position = 1\
                """;
        schema.forEachRow(
                sql, row -> foreignKeyColumns.add(row.getString(1) + "." + row.getString(2)));
    }

    private void add(ResultSet row) throws SQLException {
        List<Index> ofTable = indexes.computeIfAbsent(row.getString(1), _ -> new ArrayList<>());
        String name = row.getString(2);
        if (ofTable.isEmpty() || !ofTable.getLast().name().equals(name)) {
            ofTable.add(
                    new Index(
                            row.getString(1),
                            name,
                            row.getInt(3) == 0,
                            new ArrayList<>(),
                            row.getLong(5)));
        }
        ofTable.getLast().columns().add(row.getString(4));
    }

    private Map<String, Object> row(Sql schema, String table, long size) {
        List<String> key =
                indexes.getOrDefault(table, List.of()).stream()
                        .filter(index -> index.name().equals("PRIMARY"))
                        .findFirst()
                        .map(Index::columns)
                        .orElse(List.of());
        if (key.size() < 2) {
            return first(schema, "SELECT * FROM %s LIMIT 1 OFFSET %d".formatted(table, size / 2));
        }
        String largestGroup =
                "(SELECT %1$s FROM %2$s GROUP BY %1$s ORDER BY COUNT(*) DESC LIMIT 1)"
                        .formatted(key.getFirst(), table);
        return first(
                schema,
                "SELECT t.* FROM %2$s t JOIN %3$s largest ON largest.%1$s = t.%1$s LIMIT 1"
                        .formatted(key.getFirst(), table, largestGroup));
    }

    private static Map<String, Object> first(Sql schema, String sql) {
        Map<String, Object> values = new HashMap<>();
        schema.forEachRow(
                sql,
                row -> {
                    ResultSetMetaData columns = row.getMetaData();
                    for (int i = 1; i <= columns.getColumnCount(); i++) {
                        values.put(columns.getColumnName(i), row.getObject(i));
                    }
                });
        return values;
    }
}
