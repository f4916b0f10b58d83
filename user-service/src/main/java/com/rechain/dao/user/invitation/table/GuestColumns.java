package com.rechain.dao.user.invitation.table;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.directory.line.PersonReference;
import com.rechain.dao.user.table.Cells;
import com.rechain.dao.user.table.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The columns of a table of people to invite. They are found by their names, so their order does
 * not matter.
 *
 * @param names the first row
 * @param kind how the table names people
 * @param places the number of each column that is read, by its name
 * @param ignored the names of all other columns, as they were written
 */
record GuestColumns(
        Row names, PersonReference.Kind kind, Map<String, Integer> places, List<String> ignored) {
    private static final String EXPECTED =
            "must name one column userId, handle or email; role, weight, message, name and language are optional";
    private static final Set<String> OPTIONAL = Set.of("role", "weight", "message");
    // Accounts have a name and a language of their own.
    private static final Set<String> WITH_EMAIL = Set.of("name", "language");

    GuestColumns {
        places = Map.copyOf(places);
        ignored = List.copyOf(ignored);
    }

    /**
     * Reads the row with the names.
     *
     * @throws ProblemException if no column names people, or one occurs twice
     */
    static GuestColumns of(Row row) {
        boolean byEmail =
                row.cells().stream()
                        .anyMatch(cell ->
                                PersonReference.Kind.ofField(plain(cell)).orElse(null)
                                        == PersonReference.Kind.EMAIL);
        PersonReference.Kind kind = null;
        Map<String, Integer> places = new HashMap<>();
        List<String> ignored = new ArrayList<>();
        for (int column = 0; column < row.cells().size(); column++) {
            String written = row.cell(column);
            String name = plain(written);
            Optional<PersonReference.Kind> person = PersonReference.Kind.ofField(name);
            if (person.isPresent()) {
                if (kind != null) {
                    throw refusal(row.place(), EXPECTED);
                }
                kind = person.get();
                places.put(kind.field(), column);
            } else if (OPTIONAL.contains(name) || (byEmail && WITH_EMAIL.contains(name))) {
                if (places.putIfAbsent(name, column) != null) {
                    throw refusal(
                            row.place(),
                            "must not name the column %s twice".formatted(Cells.quote(written)));
                }
            } else if (!written.isEmpty()) {
                ignored.add(Cells.shorten(written));
            }
        }
        if (kind == null) {
            throw refusal(row.place(), EXPECTED);
        }
        return new GuestColumns(row, kind, places, ignored);
    }

    /** People write User ID, user_id and E-Mail. */
    private static String plain(String written) {
        return written.strip().toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
    }

    /** The cell that names the person. */
    String person(Row row) {
        return cell(row, kind.field());
    }

    /** The cell in the column with this name; empty if the table does not have it. */
    String cell(Row row, String name) {
        Integer column = places.get(name);
        return column == null ? "" : row.cell(column);
    }

    /** The error for a table without people. */
    static ProblemException empty(String place) {
        return refusal(place, "must name a person to invite");
    }

    private static ProblemException refusal(String place, String message) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("%s %s.".formatted(place, message))
                        .because(place, "header", message));
    }
}
