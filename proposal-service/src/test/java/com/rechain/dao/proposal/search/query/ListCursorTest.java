package com.rechain.dao.proposal.search.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.problem.ProblemException;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListCursorTest {
    private static final Instant KEY = Instant.parse("2026-12-24T18:00:00.000001Z");
    private static final UUID ID = UUID.fromString("0198f0a2-0000-7000-8000-000000000001");

    @Test
    void aCursorIsReadBack() {
        ListCursor counted = new ListCursor(ListSort.ENDS_FIRST, KEY, ID, 17L);
        ListCursor plain = new ListCursor(ListSort.NEWEST, KEY, ID, null);

        assertThat(ListCursor.read(counted.text(), ListSort.ENDS_FIRST)).isEqualTo(counted);
        assertThat(ListCursor.read(plain.text(), ListSort.NEWEST)).isEqualTo(plain);
        assertThat(plain.text()).isEqualTo(Cursor.encode("NEWEST", KEY, ID));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NEWEST",
                "ENDS_FIRST#",
                "ENDS_FIRST#-1",
                "ENDS_FIRST#1x",
                "ENDS_FIRST#9999999999999999999",
                ""
            })
    void anotherOrderOrNumberIsRefused(String order) {
        String cursor = Cursor.encode(order, KEY, ID);

        assertThatThrownBy(() -> ListCursor.read(cursor, ListSort.ENDS_FIRST))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void aCursorWithAnImpossibleKeyIsRefused() {
        String cursor = Cursor.encode("NEWEST", Instant.EPOCH, ID);

        assertThatThrownBy(() -> ListCursor.read(cursor, ListSort.NEWEST))
                .isInstanceOf(ProblemException.class);
    }
}
