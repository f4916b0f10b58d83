package com.rechain.dao.platform.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.trial.ConnectionLog;
import io.agroal.api.AgroalDataSource;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@QuarkusTest
class InvalidationsIT {
    private static final List<String> TAGS = List.of("note:1");

    @Inject Invalidations invalidations;
    @Inject CacheRegistry caches;
    @Inject AgroalDataSource primary;
    @Inject ConnectionLog connections;

    @Test
    void theTimeOfAnInvalidationTakesNoConnection() {
        List<String> moves =
                connections.during(() ->
                        QuarkusTransaction.requiringNew()
                                .run(() -> {
                                    change();
                                    invalidations.afterCommit(TAGS);
                                }));

        assertThat(moves).containsExactly("takes", "gives back");
    }

    @Test
    void onlyACommitInvalidates() {
        List<String> heard = new CopyOnWriteArrayList<>();
        caches.observe((tag, _) -> heard.add(tag));

        QuarkusTransaction.begin();
        invalidations.afterCommit(List.of("note:undone"));
        QuarkusTransaction.setRollbackOnly();
        invalidations.afterCommit(List.of("note:undone"));
        QuarkusTransaction.rollback();
        QuarkusTransaction.requiringNew()
                .run(() -> invalidations.afterCommit(List.of("note:done")));

        assertThat(heard).contains("note:done").doesNotContain("note:undone");
    }

    @Test
    void withoutATransactionItFails() {
        assertThatThrownBy(() -> invalidations.afterCommit(TAGS))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("outside a transaction");
    }

    private void change() {
        try (Connection connection = primary.getConnection()) {
            connection.prepareStatement("DO 1").execute();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
