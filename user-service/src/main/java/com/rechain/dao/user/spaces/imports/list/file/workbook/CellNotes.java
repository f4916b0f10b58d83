package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Merges the mailto links and comments of a sheet into its rows. */
final class CellNotes {
    private static final Pattern MAILTO =
            Pattern.compile("(?i)mailto:([^\\s\"?&@]{1,64}@[^\\s\"?&]{1,190})");

    private record Link(int column, String address) {}

    private final Map<Integer, Link> links = new HashMap<>();
    private final Map<Integer, String> comments = new HashMap<>();

    /** Records a mailto link. {@code target} is a URL, or a formula that contains one. */
    void addLink(int row, int column, String target) {
        Matcher mailto = MAILTO.matcher(target);
        if (mailto.find()
                && column < RowCollector.MAX_COLUMNS
                && links.size() < RowCollector.MAX_ROWS) {
            links.putIfAbsent(row, new Link(column, mailto.group(1)));
        }
    }

    void addComment(int row, String text) {
        if (!text.isBlank() && comments.size() < RowCollector.MAX_ROWS) {
            comments.merge(
                    row,
                    Cells.shorten(text.strip()),
                    (first, next) -> Cells.shorten(first + " " + next));
        }
    }

    /** Uses a link if its row shows no email address. Appends comments as a last column. */
    void addTo(Map<Integer, Row> rows) {
        links.forEach((number, link) -> {
            Row row = rows.get(number);
            if (row != null && !row.hasAddress() && !row.cell(link.column()).isEmpty()) {
                rows.put(number, row.with(link.column(), link.address()));
            }
        });
        int width = rows.values().stream().mapToInt(Row::width).max().orElse(0);
        if ((long) width * comments.size() > RowCollector.MAX_CELLS) {
            throw RowCollector.tooLarge();
        }
        comments.forEach((number, text) -> {
            Row row = rows.get(number);
            if (row != null && row.hasAddress()) {
                rows.put(number, row.with(width, "“" + text.replaceAll("\\s+", " ") + "”"));
            }
        });
    }
}
