package com.rechain.dao.media.pdf;

import static com.rechain.dao.media.pdf.Xhtml.add;

import java.util.List;
import org.w3c.dom.Element;

/** Builds the XHTML of a table in a generated PDF. */
final class TableMarkup {
    private final List<TableColumn> columns;
    private final boolean isRightToLeft;

    private TableMarkup(List<TableColumn> columns, boolean isRightToLeft) {
        this.columns = columns;
        this.isRightToLeft = isRightToLeft;
    }

    /** Adds a table of names and values. */
    static Element facts(Element parent, List<List<String>> rows, boolean isRightToLeft) {
        return new TableMarkup(TableColumn.ofFacts(rows), isRightToLeft)
                .write(parent, List.of(), rows);
    }

    /** Adds a table whose first row is the header; a blank header is left out. */
    static Element table(Element parent, List<List<String>> rows, boolean isRightToLeft) {
        return new TableMarkup(TableColumn.ofTable(rows), isRightToLeft)
                .write(
                        parent,
                        rows.isEmpty() ? List.of() : rows.getFirst(),
                        rows.stream().skip(1).toList());
    }

    private Element write(Element parent, List<String> head, List<List<String>> rows) {
        Element table = add(parent, "table");
        if (!head.stream().allMatch(String::isBlank)) {
            row(add(table, "thead"), head, true);
        }
        Element content = add(table, "tbody");
        rows.forEach(cells -> row(content, cells, false));
        return table;
    }

    /** Reverses right-to-left rows, because the typesetter always lays out left to right. */
    private void row(Element parent, List<String> cells, boolean isHead) {
        Element row = add(parent, "tr");
        int total = columns.stream().mapToInt(TableColumn::width).sum();
        for (int i = 0; i < columns.size(); i++) {
            int index = isRightToLeft ? columns.size() - 1 - i : i;
            if (index > cells.size()) {
                continue;
            }
            TableColumn column = columns.get(index);
            String text = TableColumn.cell(cells, index);
            Element cell = add(row, isHead || index == 0 ? "th" : "td", text);
            cell.setAttribute(
                    "class",
                    (column.hasAmounts() ? "amount" : "words") + (text.isEmpty() ? " blank" : ""));
            if (index == cells.size()) {
                // One cell fills the rest of a short row.
                cell.setAttribute("colspan", Integer.toString(columns.size() - index));
            } else {
                cell.setAttribute("style", "width: " + 100 * column.width() / total + "%");
            }
            if (isHead || index == 0) {
                cell.setAttribute("scope", isHead ? "col" : "row");
            }
        }
    }
}
