package com.rechain.dao.user.spaces.imports.list.group;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.column.Table;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Splits an uploaded member list into sections at headings, headers, totals and wide gaps. */
public final class ListSections {
    private static final int WIDE_GAP = 2;

    private record Section(String heading, @Nullable Row header, List<Row> rows) {}

    private final Table table;
    private final ColumnMeanings meanings;
    private final Predicate<Row> namesPerson;
    private final List<Section> sections = new ArrayList<>();
    private final BitSet titles = new BitSet();
    private final Map<Integer, List<Integer>> columnOrderByRow = new HashMap<>();

    public ListSections(
            Table table,
            ColumnMeanings meanings,
            Predicate<Row> namesPerson,
            Predicate<Row> isPerson) {
        this.table = table;
        this.meanings = meanings;
        this.namesPerson = namesPerson;
        begin(table.above().isEmpty() ? "" : text(table.above().getLast()), null);
        List<Row> rows = table.body();
        for (int i = 0; i < rows.size(); i++) {
            Row next = rows.get(Math.min(rows.size() - 1, i + 1));
            add(rows.get(Math.max(0, i - 1)), rows.get(i), next, isPerson.test(rows.get(i)));
        }
        sections.removeIf(section ->
                section.rows().stream().noneMatch(row -> isPerson.test(row) || row.hasAddress()));
        for (Section section : sections) {
            if (section.header() != null && table.header() != null) {
                List<Integer> order = order(table.header(), section.header());
                section.rows().forEach(row -> columnOrderByRow.put(row.index(), order));
            }
        }
    }

    private void add(Row before, Row row, Row next, boolean isPerson) {
        int gap = row.number() - before.number() - 1;
        Section current = sections.getLast();
        if (isHeader(row)) {
            titles.set(row.index());
            // A printed list repeats its header on each page.
            if (gap > 0 || current.rows().isEmpty() || !repeatsHeader(row)) {
                String heading = current.rows().isEmpty() ? current.heading() : "";
                begin(heading, repeatsHeader(row) ? null : row);
            }
        } else if (isHeading(row, gap, next, isPerson)) {
            boolean isTitle = gap <= 0 && next.index() != row.index() && !text(row).startsWith("#");
            titles.set(row.index(), isTitle);
            String above = current.rows().isEmpty() && sections.size() > 1 ? current.heading() : "";
            begin((above + " " + text(row)).strip(), current.header());
        } else if (!namesPerson.test(row) && row.has(ListKeywords.TOTAL::isIn)) {
            begin("", current.header());
        } else {
            if (gap >= WIDE_GAP
                    && row.width() > 1
                    && !current.rows().isEmpty()
                    && !before.has(cell -> cell.contains("\n"))) {
                begin("", current.header());
            }
            sections.getLast().rows().add(row);
        }
    }

    private void begin(String heading, @Nullable Row header) {
        sections.add(new Section(Cells.shorten(heading), header, new ArrayList<>()));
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

    /** A single cell needs one of these signs to be a heading; otherwise it is a person. */
    private boolean isHeading(Row row, int gap, Row next, boolean mayBePerson) {
        if (namesPerson.test(row) || row.filledCount() != 1) {
            return false;
        }
        String text = text(row);
        return !PersonCell.resemblesAddress(text)
                && !NumberCell.isNumber(text)
                && (((gap > 0 || isHeader(next)) && !(mayBePerson && PersonCell.isName(text)))
                        || text.matches(".*:|(# |--|==).*")
                        || (indicatesFormerMembers(text.replaceFirst("[(,].*", ""))));
    }

    /** The sections after the first, and the first too if its heading says "former" or similar. */
    public List<RowGroup> groups() {
        List<RowGroup> groups = new ArrayList<>();
        Set<String> earlier = new HashSet<>();
        int person = meanings.index(meanings.person().orElseThrow());
        for (Section section : sections.size() > 1 ? sections : List.<Section>of()) {
            List<Row> rows = section.rows().stream().map(this::aligned).toList();
            boolean repeats = rows.stream().anyMatch(row -> earlier.contains(row.cell(person)));
            boolean isGone = indicatesFormerMembers(section.heading());
            boolean isMeant =
                    !isGone && !lacksWeights(rows) && (section.header() == null || !repeats);
            if (!earlier.isEmpty() || isGone) {
                String label = section.heading().replaceFirst(":$", "");
                String id = "table-" + rows.getFirst().index();
                groups.add(new RowGroup(id, label, section.rows(), isMeant));
            }
            rows.forEach(row -> earlier.add(row.cell(person)));
        }
        return RowGroup.mergeIfTooMany(groups);
    }

    private boolean lacksWeights(List<Row> rows) {
        int weight = meanings.index(Meaning.WEIGHT);
        return weight >= 0 && rows.stream().allMatch(row -> row.cell(weight).isEmpty());
    }

    /** Whether the row is a heading or a further header. */
    public boolean isTitle(Row row) {
        return titles.get(row.index());
    }

    /** Reorders a row's cells to match the first table's headers, dropping unknown columns. */
    public Row aligned(Row row) {
        List<Integer> order = columnOrderByRow.get(row.index());
        return order == null ? row : row.select(order);
    }

    private List<Integer> order(Row first, Row other) {
        List<String> names = other.cells().stream().map(Cells::normalize).toList();
        List<Meaning> meant =
                other.cells().stream().map(cell -> ColumnName.of(cell).meaning()).toList();
        List<Integer> order = new ArrayList<>();
        for (int column = 0; column < first.width(); column++) {
            int same = names.indexOf(Cells.normalize(first.cell(column)));
            Meaning meaning = meanings.of(column);
            boolean isOfPerson = meaning.isPerson() || meaning.isName();
            order.add(same < 0 && isOfPerson ? meant.indexOf(meaning) : same);
        }
        return order;
    }

    private static boolean indicatesFormerMembers(String heading) {
        return ListKeywords.anyIn(heading, ListKeywords.GONE, ListKeywords.FORMER);
    }

    private static String text(Row row) {
        return Cells.shorten(row.filled().findFirst().orElse(""));
    }
}
