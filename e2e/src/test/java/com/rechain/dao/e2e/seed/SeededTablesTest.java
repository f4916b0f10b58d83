package com.rechain.dao.e2e.seed;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.queries.SmallTables;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededOutcomes;
import com.rechain.dao.perf.seed.rows.ProposalRows;
import com.rechain.dao.perf.seed.rows.RowSink;
import com.rechain.dao.perf.seed.rows.TemplateRows;
import com.rechain.dao.perf.seed.rows.UserRows;
import com.rechain.dao.perf.seed.rows.VotingRows;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every table that a statement reads has volume in the seed, or a reason why it needs none. */
class SeededTablesTest {
    private static final Pattern CREATED =
            Pattern.compile("CREATE TABLE (?:IF NOT EXISTS )?(\\w+)");

    /** The smallest sizes that docs/volume-data.md names for a check of plans. */
    private static final SeedLayout LAYOUT =
            new SeedLayout(
                    new SeedSize(
                            12_000, 12_000, 1_000, 200, 7, Instant.parse("2026-11-26T00:00:00Z")));

    private final SmallTables small = SmallTables.in(DaoRoot.path());

    @ParameterizedTest
    @EnumSource(Schema.class)
    void everyTableHasVolumeOrAReason(Schema schema) throws IOException, SQLException {
        Map<String, Long> sizes = emptyTables(schema);
        assertThat(small.withoutReason(schema, sizes)).as("before the seed").isNotEmpty();

        seed(schema, (table, _, rows) -> sizes.merge(table, (long) rows, Long::sum));

        assertThat(small.withoutReason(schema, sizes))
                .as("tables that the seed must fill (docs/volume-data.md#a-new-table)")
                .isEmpty();
    }

    @Test
    void everyListedTableExistsAndHasAReason() throws IOException {
        Set<String> tables = new HashSet<>();
        for (Schema schema : Schema.values()) {
            tables.addAll(emptyTables(schema).keySet());
        }

        assertThat(tables).containsAll(small.reasons().keySet());
        assertThat(small.reasons().values())
                .allSatisfy(reason -> assertThat(reason).hasSizeGreaterThanOrEqualTo(20));
    }

    private static void seed(Schema schema, RowSink sink) throws SQLException {
        switch (schema) {
            case USERS -> new UserRows(LAYOUT, sink).write();
            case PROPOSALS -> new ProposalRows(LAYOUT, sink, new SeededOutcomes(LAYOUT)).write();
            case VOTING -> {
                try (VotingRows voting = new VotingRows(LAYOUT, sink, new SeededOutcomes(LAYOUT))) {
                    voting.write();
                }
            }
            case NOTIFICATIONS, MEDIA -> {}
        }
        new TemplateRows(LAYOUT, sink).write(schema);
    }

    /** The tables that the migrations create, each with 0 rows. */
    private static Map<String, Long> emptyTables(Schema schema) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String module : List.of(schema.service(), "platform/service")) {
            Path migrations = DaoRoot.path().resolve(module).resolve("src/main/resources/db");
            try (Stream<Path> files = Files.walk(migrations)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    CREATED.matcher(Files.readString(file))
                            .results()
                            .forEach(table -> sizes.put(table.group(1), 0L));
                }
            }
        }
        return sizes;
    }
}
