package com.rechain.dao.proposal.search.query;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The position in a list of proposals where a page ended.
 *
 * @param key the sort key of the last row
 * @param id the id of the last row
 * @param changeNumber the latest {@code SortKeyHistory} change number when the first page was read.
 *     Later pages sort by the keys of that time. Null if keys cannot change, and in older cursors
 */
public record ListCursor(ListSort sort, Instant key, UUID id, @Nullable Long changeNumber) {
    private static final Instant EARLIEST = Instant.parse("2000-01-01T00:00:00Z");
    private static final int PARTS = 3;
    private static final Pattern ORDER = Pattern.compile("([A-Z_]+)(?:#([0-9]{1,18}))?");

    /**
     * Reads the cursor of a list in the order {@code sort}.
     *
     * @throws ProblemException {@code malformed-request} if the text is not such a cursor
     */
    static ListCursor read(String text, ListSort sort) {
        Cursor cursor = Cursor.decode(text, PARTS);
        Matcher order = ORDER.matcher(cursor.text(0));
        Instant key = cursor.instant(1);
        if (!order.matches()
                || sort.sections().stream().map(ListSort::name).noneMatch(order.group(1)::equals)
                || key.isBefore(EARLIEST)
                || key.isAfter(PreparedResponse.FOREVER)) {
            throw PageParameters.foreignCursor();
        }
        String changes = order.group(2);
        return new ListCursor(
                ListSort.valueOf(order.group(1)),
                key,
                cursor.uuid(2),
                changes == null ? null : Long.valueOf(changes));
    }

    public String text() {
        return Cursor.encode(
                changeNumber == null ? sort.name() : sort.name() + '#' + changeNumber, key, id);
    }
}
