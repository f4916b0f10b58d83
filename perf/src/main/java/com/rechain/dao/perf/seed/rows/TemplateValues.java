package com.rechain.dao.perf.seed.rows;

import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
import com.rechain.dao.perf.seed.layout.SeededIds.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The values for one row of a {@link TemplateRows template}. Every tenth row belongs to the space
 * of all users, and the other spaces get nine rows each. Rows with the same number have the same
 * values in all tables and services, which is how they refer to each other.
 */
record TemplateValues(SeedLayout layout, int number) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\w+)|\\$\\{(\\w+)}");
    private static final int STRIDE = 10;

    /** The number of rows. It needs no more spaces and members than the layout has. */
    static int count(SeedSize size) {
        return Math.min(size.users(), size.proposals()) / STRIDE;
    }

    /** The position among the rows of its space, from 1. */
    int position() {
        return space() == 0 ? 1 + number / STRIDE : number % STRIDE;
    }

    /** Replaces {@code $name} with an SQL literal, and <code>${name}</code> with plain text. */
    String fill(String template) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found ->
                        found.group(1) == null
                                ? value(found.group(2)).toString()
                                : literal(value(found.group(1))));
    }

    private Object value(String name) {
        int space = space();
        return switch (name) {
            case "number" -> number;
            case "position" -> position();
            case "rows" -> rowsOfSpace();
            case "id" -> layout.ids().of(Kind.TEMPLATE_ROW, number);
            // The id of the space's first row, for rows with a common parent.
            case "first" ->
                    layout.ids().of(Kind.TEMPLATE_ROW, space == 0 ? 0 : number - position() + 1);
            case "space" -> layout.ids().space(space);
            case "slug" -> UserRows.slug(space);
            case "name" -> UserRows.name(space);
            case "owner" -> layout.accountId(space, 0);
            case "member" -> layout.accountId(space, position());
            // The first proposal of the space.
            case "proposal" ->
                    layout.ids().proposal(space == 0 ? 0 : 1 + (space - 1L) * SeedLayout.PER_SPACE);
            // A vote without a ballot box, whose rows change no electorate or result.
            case "vote" -> layout.ids().of(Kind.TEMPLATE_VOTE, space);
            case "past" -> layout.size().at().minus(Duration.ofDays(2)).plusSeconds(number);
            // Late enough that no job is due and no row expires.
            case "future" -> layout.size().at().plus(Duration.ofDays(365)).plusSeconds(number);
            default -> throw new IllegalStateException("Unknown placeholder: " + name);
        };
    }

    private static String literal(Object value) {
        return switch (value) {
            case UUID id -> "x'" + id.toString().replace("-", "") + "'";
            case Instant time -> "'" + time.toString().replace('T', ' ').replace("Z", "'");
            case String text -> "'" + text + "'";
            default -> value.toString();
        };
    }

    private int rowsOfSpace() {
        int all = count(layout.size());
        return space() == 0
                ? Math.ceilDiv(all, STRIDE)
                : Math.min(STRIDE - 1, all - 1 - (space() - 1) * STRIDE);
    }

    private int space() {
        return number % STRIDE == 0 ? 0 : 1 + number / STRIDE;
    }
}
