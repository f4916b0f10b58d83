package com.rechain.dao.e2e.access;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads {@code access/routes.txt}, which says who may use which route. */
final class AccessTable {
    private static final String FILE = "e2e/src/test/resources/access/routes.txt";
    private static final String EVERY_ROUTE = "Every route";
    private static final String PRIVATE_SPACES = "Private spaces";
    private static final String FIRST_COLUMN = "route";
    private static final String PROGRAM = "program";
    private static final List<String> COLUMNS =
            Stream.of(
                            Stream.of(FIRST_COLUMN),
                            Arrays.stream(Role.values())
                                    .filter(role -> role != Role.OPERATOR)
                                    .map(Role::heading),
                            Stream.of(PROGRAM))
                    .flatMap(columns -> columns)
                    .toList();

    /** The further columns of the table of meetings. */
    private static final List<String> OFFICES = List.of("link", "teller", "secretary", "chair");

    private static final List<String> COLUMNS_FOR_MEETINGS =
            Stream.concat(COLUMNS.stream(), OFFICES.stream()).toList();

    /** The columns of a table with routes that only operators may use. */
    private static final List<String> COLUMNS_FOR_OPERATORS =
            List.of(FIRST_COLUMN, Role.OPERATOR.heading());

    /** Routes that operators may use whatever their role is in a space. */
    private static final Set<String> ALSO_FOR_OPERATORS = Set.of("DELETE /uploads/{id}");

    private AccessTable() {}

    /**
     * One table of the file.
     *
     * @param part the heading of the second level above it
     * @param title the nearest heading above it
     */
    record Area(String part, String title, List<Row> rows) {
        /** Whether it belongs to the part with a row for every route. */
        boolean isComplete() {
            return part.equals(EVERY_ROUTE);
        }

        boolean isAboutPrivateSpaces() {
            return part.equals(PRIVATE_SPACES);
        }
    }

    /**
     * One row.
     *
     * @param route the route as its contract names it, without {@code /api/v1}
     */
    record Row(
            String route,
            Map<Role, Right> rights,
            ProgramScope program,
            Map<String, Right> offices) {
        Right of(Role role) {
            return rights.getOrDefault(role, Right.NO);
        }

        /** Whether only operators of the platform may use the route. */
        boolean isForOperators() {
            return rights.keySet().equals(Set.of(Role.OPERATOR));
        }

        /** Whether some may only use the route with what is their own. */
        boolean distinguishesOwners() {
            return rights.containsValue(Right.OWN);
        }
    }

    /** All tables, in the order of the file. */
    static List<Area> read() {
        try {
            return read(Files.readAllLines(DaoRoot.path().resolve(FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Area> read(List<String> lines) {
        List<Area> areas = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        List<String> columns = COLUMNS;
        String part = "";
        String title = "";
        for (String line : lines) {
            if (line.startsWith("## ")) {
                part = line.substring(3).strip();
                title = part;
            } else if (line.startsWith("### ")) {
                title = line.substring(4).strip();
            } else if (line.startsWith("| " + FIRST_COLUMN + " ")) {
                columns = columns(title, cells(line));
                rows = new ArrayList<>();
                areas.add(new Area(part, title, rows));
            } else if (line.startsWith("| `") && !areas.isEmpty()) {
                rows.add(row(columns, cells(line)));
            }
        }
        return areas;
    }

    private static List<String> columns(String title, List<String> columns) {
        if (!columns.equals(COLUMNS)
                && !columns.equals(COLUMNS_FOR_MEETINGS)
                && !columns.equals(COLUMNS_FOR_OPERATORS)) {
            throw new IllegalArgumentException(
                    "The columns under \"%s\" must be %s or %s, not %s"
                            .formatted(title, COLUMNS, COLUMNS_FOR_OPERATORS, columns));
        }
        return columns;
    }

    private static Row row(List<String> columns, List<String> cells) {
        if (cells.size() != columns.size()) {
            throw new IllegalArgumentException(
                    "A row must have " + columns.size() + " cells: " + cells);
        }
        Map<Role, Right> rights = new EnumMap<>(Role.class);
        ProgramScope program = ProgramScope.NONE;
        Map<String, Right> offices = new LinkedHashMap<>();
        for (int i = 1; i < columns.size(); i++) {
            if (columns.get(i).equals(PROGRAM)) {
                program = ProgramScope.of(cells.get(i));
            } else if (OFFICES.contains(columns.get(i))) {
                offices.put(columns.get(i), Right.of(cells.get(i)));
            } else {
                rights.put(Role.of(columns.get(i)), Right.of(cells.get(i)));
            }
        }
        String route = cells.getFirst().replace("`", "");
        // Operators have no role in the space.
        Right stranger = rights.get(Role.STRANGER);
        if (stranger != null) {
            rights.put(Role.OPERATOR, ALSO_FOR_OPERATORS.contains(route) ? Right.YES : stranger);
        }
        return new Row(route, rights, program, offices);
    }

    private static List<String> cells(String line) {
        String inner = line.strip();
        return Arrays.stream(inner.substring(1, inner.length() - 1).split("\\|", -1))
                .map(String::strip)
                .toList();
    }
}
