package com.rechain.dao.user.spaces.list.group;

import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.ColumnName;
import com.rechain.dao.user.spaces.list.cell.Hint;
import com.rechain.dao.user.spaces.list.cell.Meaning;
import com.rechain.dao.user.spaces.list.cell.NumberCell;
import com.rechain.dao.user.spaces.list.cell.PersonCell;
import com.rechain.dao.user.spaces.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.list.column.Table;
import com.rechain.dao.user.spaces.list.file.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Divides the body of a list at headings, headers, totals and wide gaps. */
public final class Sections {
    private static final int WIDE_GAP = 2;

    private record Section(String heading, @Nullable Row header, List<Row> rows) {}

    private final Table table;
    private final ColumnMeanings meanings;
    private final Predicate<Row> namesPerson;
    private final List<Section> sections = new ArrayList<>();
    private final BitSet titles = new BitSet();
    private final Map<Integer, List<Integer>> orders = new HashMap<>();

    public Sections(
            Table table,
            ColumnMeanings meanings,
            Predicate<Row> namesPerson,
            Predicate<Row> isPerson) {
        this.table = table;
        this.meanings = meanings;
        this.namesPerson = namesPerson;
        sections.add(
                new Section(
                        table.above().isEmpty() ? "" : text(table.above().getLast()),
                        null,
                        new ArrayList<>()));
        List<Row> rows = table.body();
        for (int i = 0; i < rows.size(); i++) {
            add(
                    rows.get(Math.max(0, i - 1)),
                    rows.get(i),
                    rows.get(Math.min(rows.size() - 1, i + 1)));
        }
        sections.removeIf(section ->
                section.rows().stream().noneMatch(row -> isPerson.test(row) || row.hasAddress()));
        for (Section section : sections) {
            if (section.header() != null && table.header() != null) {
                List<Integer> order = order(table.header(), section.header());
                section.rows().forEach(row -> orders.put(row.index(), order));
            }
        }
    }

    private void add(Row before, Row row, Row next) {
        int gap = row.number() - before.number() - 1;
        Section current = sections.getLast();
        if (isHeader(row)) {
            titles.set(row.index());
            // A printed list repeats its header on each page.
            if (gap > 0 || current.rows().isEmpty() || !repeatsHeader(row)) {
                sections.add(
                        new Section(
                                current.rows().isEmpty() ? current.heading() : "",
                                repeatsHeader(row) ? null : row,
                                new ArrayList<>()));
            }
        } else if (isHeading(row, gap, next)) {
            titles.set(
                    row.index(),
                    gap <= 0 && next.index() != row.index() && !text(row).startsWith("#"));
            begin(
                    current.rows().isEmpty() && sections.size() > 1
                            ? (current.heading() + " " + text(row)).strip()
                            : text(row));
        } else if (!namesPerson.test(row) && row.filled().anyMatch(Hint.TOTAL::isIn)) {
            begin("");
        } else {
            if (gap >= WIDE_GAP
                    && row.width() > 1
                    && !current.rows().isEmpty()
                    && before.filled().noneMatch(cell -> cell.contains("\n"))) {
                begin("");
            }
            sections.getLast().rows().add(row);
        }
    }

    private void begin(String heading) {
        sections.add(
                new Section(
                        Cells.shorten(heading), sections.getLast().header(), new ArrayList<>()));
    }

    public boolean repeatsHeader(Row row) {
        return table.header() != null
                && row.cells()
                        .subList(0, row.width())
                        .equals(table.header().cells().subList(0, table.header().width()));
    }

    private boolean isHeader(Row row) {
        return (row.width() > 1 && repeatsHeader(row))
                || (!namesPerson.test(row) && !row.hasAddress() && row.hasPersonHeader());
    }

    /** Without one of these signs, a single cell is a person who lacks an address. */
    private boolean isHeading(Row row, int gap, Row next) {
        if (namesPerson.test(row) || row.filled().count() != 1) {
            return false;
        }
        String text = text(row);
        return !PersonCell.resemblesAddress(text)
                && !NumberCell.isOne(text)
                && (gap > 0
                        || isHeader(next)
                        || text.matches(".*:|(# |--|==).*")
                        || (saysGone(text.replaceFirst("[(,].*", ""))));
    }

    /** The sections after the first, and also the first if its heading speaks against it. */
    public List<RowGroup> groups() {
        List<RowGroup> groups = new ArrayList<>();
        Set<String> earlier = new HashSet<>();
        int person = meanings.index(meanings.person().orElseThrow());
        for (Section section : sections.size() > 1 ? sections : List.<Section>of()) {
            List<Row> rows = section.rows().stream().map(this::aligned).toList();
            boolean isMeant =
                    !saysGone(section.heading())
                            && !lacksWeights(rows)
                            && (section.header() == null
                                    || rows.stream()
                                            .noneMatch(row -> earlier.contains(row.cell(person))));
            if (!earlier.isEmpty() || saysGone(section.heading())) {
                groups.add(
                        new RowGroup(
                                "table-" + rows.getFirst().index(),
                                section.heading().replaceFirst(":$", ""),
                                section.rows(),
                                isMeant));
            }
            rows.forEach(row -> earlier.add(row.cell(person)));
        }
        return RowGroup.fewer(groups);
    }

    private boolean lacksWeights(List<Row> rows) {
        int weight = meanings.index(Meaning.WEIGHT);
        return weight >= 0 && rows.stream().allMatch(row -> row.cell(weight).isEmpty());
    }

    /** Whether the row is a heading or a further header. */
    public boolean isTitle(Row row) {
        return titles.get(row.index());
    }

    /**
     * The row with its cells under the headers of the first table. Cells with other headers are
     * dropped.
     */
    public Row aligned(Row row) {
        List<Integer> order = orders.get(row.index());
        return order == null ? row : row.select(order);
    }

    private List<Integer> order(Row first, Row other) {
        List<String> names = other.cells().stream().map(Cells::plain).toList();
        List<Meaning> meant =
                other.cells().stream().map(cell -> ColumnName.of(cell).meaning()).toList();
        return IntStream.range(0, first.width())
                .mapToObj(column -> {
                    int same = names.indexOf(Cells.plain(first.cell(column)));
                    Meaning meaning = meanings.of(column);
                    return same < 0 && (meaning.isPerson() || meaning.isName())
                            ? meant.indexOf(meaning)
                            : same;
                })
                .toList();
    }

    private static boolean saysGone(String heading) {
        return Hint.anyIn(heading, Hint.GONE, Hint.FORMER);
    }

    private static String text(Row row) {
        return Cells.shorten(row.filled().findFirst().orElse(""));
    }
}
