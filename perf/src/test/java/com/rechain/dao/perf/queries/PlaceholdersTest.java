package com.rechain.dao.perf.queries;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.queries.Placeholders.ComparedColumn;
import org.junit.jupiter.api.Test;

class PlaceholdersTest {
    @Test
    void everyParameterHasItsColumn() {
        assertThat(
                        Placeholders.of(
                                "SELECT 1 FROM box b WHERE b.id = ? AND state IN (?, ?) AND ends_at <= ? LIMIT ?"))
                .containsExactly(
                        new ComparedColumn("b.id", "="),
                        new ComparedColumn("state", "IN"),
                        new ComparedColumn("state", "IN"),
                        new ComparedColumn("ends_at", "<="),
                        new ComparedColumn("", ""));
    }

    @Test
    void questionMarksInTextsAreIgnored() {
        assertThat(Placeholders.of("SELECT '?' FROM box WHERE id = ?"))
                .containsExactly(new ComparedColumn("id", "="));
    }

    @Test
    void fullTextSearchesAreRecognized() {
        assertThat(
                        Placeholders.of(
                                "SELECT 1 FROM p WHERE MATCH (a, b) AGAINST (? IN BOOLEAN MODE)"))
                .containsExactly(new ComparedColumn("", "AGAINST"));
    }

    @Test
    void tablesAreFoundAfterEveryKindOfJoin() {
        String sql = "SELECT STRAIGHT_JOIN b.id FROM box JOIN ballot b ON 1 STRAIGHT_JOIN sheet s";

        assertThat(Placeholders.tables(sql))
                .isEqualTo(java.util.Map.of("box", "box", "b", "ballot", "s", "sheet"));
    }

    @Test
    void tablesAreFoundByNameAndAlias() {
        assertThat(
                        Placeholders.tables(
                                "SELECT 1 FROM proposal p JOIN proposal_label AS l ON l.id = p.id LEFT JOIN box WHERE 1"))
                .containsEntry("p", "proposal")
                .containsEntry("l", "proposal_label")
                .containsEntry("box", "box")
                .hasSize(3);
        assertThat(Placeholders.tables("UPDATE box SET a = 1"))
                .containsExactly(java.util.Map.entry("box", "box"));
    }
}
