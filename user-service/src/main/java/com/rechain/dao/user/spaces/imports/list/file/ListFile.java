package com.rechain.dao.user.spaces.imports.list.file;

import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an uploaded member list, and what was detected about its file.
 *
 * @param separator the CSV separator; 0 for other formats
 * @param sheets the names of all sheets of a workbook that have content
 * @param sheetsWithPeople the sheets that may hold the list. The rows are from the first
 * @param isEncodingGuessed whether the text is neither UTF-8 nor in a named encoding, and was read
 *     as Windows-1252
 */
public record ListFile(
        ListFormat format,
        List<Row> rows,
        char separator,
        List<String> sheets,
        List<String> sheetsWithPeople,
        boolean isEncodingGuessed,
        BitSet hiddenColumns,
        String suggestedSheet,
        @Nullable Register weightWorksheet) {
    /** A second sheet with weights and no email addresses, used if the rows have no weights. */
    public record Register(String name, List<Row> rows) {}

    /** Stands for all sheets with people. No sheet can have this name. */
    public static final String ALL_SHEETS = "*";

    /** The maximum number of sheets that can be read as one list. */
    public static final int MAX_SHEETS = 12;
}
