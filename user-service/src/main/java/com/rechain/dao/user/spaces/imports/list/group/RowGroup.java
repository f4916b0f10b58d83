package com.rechain.dao.user.spaces.imports.list.group;

import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows of an uploaded list that stand out in the same way, so the uploader is asked about them.
 *
 * @param id its kind, optionally followed by a hyphen and a unique suffix
 * @param label the heading or cell that sets the rows apart; may be empty
 * @param suggestsImport whether the best guess is to import the rows
 */
public record RowGroup(String id, String label, List<Row> rows, boolean suggestsImport) {
    /** Above this number, similar groups are merged into one question. */
    private static final int MAX_ALIKE = 6;

    public String kind() {
        return id.split("-", 2)[0];
    }

    public RowGroup with(List<Row> others) {
        return new RowGroup(id, label, others, suggestsImport);
    }

    /** Joins the groups that have the same best guess, if there are too many to ask about. */
    static List<RowGroup> mergeIfTooMany(List<RowGroup> groups) {
        return mergeIfTooMany(groups, MAX_ALIKE);
    }

    /** Joins groups, with a separate limit for those whose best guess is to skip them. */
    public static List<RowGroup> mergeIfTooMany(List<RowGroup> groups, int maxUnlikely) {
        List<RowGroup> merged = new ArrayList<>();
        for (boolean guess : List.of(false, true)) {
            List<RowGroup> alike =
                    groups.stream().filter(one -> one.suggestsImport == guess).toList();
            boolean areFew = alike.size() <= (guess ? MAX_ALIKE : maxUnlikely);
            merged.addAll(areFew ? alike : List.of(joined(alike)));
        }
        return merged;
    }

    private static RowGroup joined(List<RowGroup> groups) {
        RowGroup first = groups.getFirst();
        List<Row> rows = groups.stream().flatMap(group -> group.rows.stream()).toList();
        return new RowGroup(first.id + "-more", first.label + ", …", rows, first.suggestsImport);
    }
}
