package com.rechain.dao.proposal.search.query;

import com.rechain.dao.proposal.proposal.state.ProposalStage;
import com.rechain.dao.proposal.proposal.state.StatePredicate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The orders of lists. Rows with equal keys are sorted by id, so each order is total. */
public enum ListSort {
    NEWEST("newest", "listed_at", true),
    OLDEST("oldest", "listed_at", false),
    ENDS_FIRST("endsAt", "ends_at", false),
    ENDS_LAST("-endsAt", "ends_at", true),
    /**
     * "current" has three sections: open, upcoming and past votes. Only cursors name the last two.
     */
    CURRENT("current", "ends_at", false),
    CURRENT_UPCOMING("current", "ends_at", false),
    CURRENT_PAST("current", "ends_at", true);

    private final String code;
    private final String column;
    private final boolean descending;

    ListSort(String code, String column, boolean descending) {
        this.code = code;
        this.column = column;
        this.descending = descending;
    }

    public static Optional<ListSort> named(String code) {
        return Arrays.stream(values()).filter(sort -> sort.code.equals(code)).findFirst();
    }

    public static String codes() {
        return Arrays.stream(values())
                .map(ListSort::code)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The sections that a list in this order has, one after the other. */
    List<ListSort> sections() {
        return Arrays.stream(values()).filter(sort -> sort.code.equals(code)).toList();
    }

    /** The condition for the rows of this section; empty if the order has only one. */
    Optional<StatePredicate> sectionAt(Instant now) {
        return switch (this) {
            case NEWEST, OLDEST, ENDS_FIRST, ENDS_LAST -> Optional.empty();
            case CURRENT -> Optional.of(StatePredicate.of(ProposalStage.OPEN, now));
            case CURRENT_UPCOMING -> Optional.of(StatePredicate.of(ProposalStage.UPCOMING, now));
            case CURRENT_PAST -> Optional.of(StatePredicate.neitherOpenNorUpcoming(now));
        };
    }

    /** Whether the rows of this section move to another one as time passes. */
    public boolean isTemporary() {
        return this == CURRENT || this == CURRENT_UPCOMING;
    }

    String code() {
        return code;
    }

    String column() {
        return column;
    }

    /**
     * Whether a proposal's sort key can change between pages: a vote's end can move, and publishing
     * changes the key of a draft in its author's own list.
     */
    boolean canChange(boolean ownList) {
        return ownList || column.equals("ends_at");
    }

    /** Sorts by {@code key}, then by {@code id}. */
    String orderBy(String key, String id) {
        String direction = descending ? " DESC" : " ASC";
        return " ORDER BY " + key + direction + ", " + id + direction;
    }

    /**
     * The condition for rows after a cursor. It limits the index range, then skips rows with the
     * same instant. It has three parameters: instant, instant, id.
     */
    String after(String key) {
        String further = descending ? "<" : ">";
        return "%1$s %2$s= ? AND (%1$s %2$s ? OR p.id %2$s ?)".formatted(key, further);
    }
}
