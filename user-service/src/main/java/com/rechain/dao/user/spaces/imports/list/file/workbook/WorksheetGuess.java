package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Suggests which sheet of an uploaded workbook has the member list, if several list people. */
final class WorksheetGuess {
    private WorksheetGuess() {}

    /**
     * Returns a sheet name, or {@link ListFile#ALL_SHEETS} if the sheets list different people and
     * have the same header or similar names, such as "Block A" and "Block B".
     */
    static String of(List<Sheet> sheets) {
        List<Sheet> current =
                withoutCover(sheets).stream().filter(WorksheetGuess::isCurrent).toList();
        List<String> people = current.stream().flatMap(WorksheetGuess::addresses).toList();
        boolean areAlike =
                agree(current, WorksheetGuess::header)
                        || agree(current, sheet -> sheet.name().split(" ", 2)[0]);
        boolean areParts =
                current.size() > 1
                        && sheets.size() <= ListFile.MAX_SHEETS
                        && areAlike
                        && agree(current, WorksheetGuess::year)
                        && Set.copyOf(people).size() == people.size();
        // A cover sheet has at most one email address, the office's.
        Comparator<Sheet> byRelevance =
                Comparator.comparing(WorksheetGuess::isCurrent)
                        .thenComparing(sheet -> addresses(sheet).count() > 1)
                        .thenComparing(WorksheetGuess::year);
        return areParts
                ? ListFile.ALL_SHEETS
                : sheets.stream().max(byRelevance).map(Sheet::name).orElse("");
    }

    /** Drops a cover sheet: a first sheet with no header and at most one email address. */
    static List<Sheet> withoutCover(List<Sheet> sheets) {
        boolean hasCover =
                sheets.size() > 1
                        && sheets.getFirst().rows().size() > 1
                        && addresses(sheets.getFirst()).count() <= 1
                        && sheets.getFirst().rows().stream().noneMatch(Row::hasPersonHeader)
                        && sheets.get(1).rows().stream().anyMatch(Row::hasPersonHeader);
        return hasCover ? sheets.subList(1, sheets.size()) : sheets;
    }

    private static boolean agree(List<Sheet> sheets, Function<Sheet, Object> in) {
        return sheets.stream().map(in).distinct().count() == 1;
    }

    /** Whether a sheet's name does not mark it as old. "Alt" may mean a choir's altos. */
    static boolean isCurrent(Sheet sheet) {
        return !ListKeywords.anyIn(sheet.name(), ListKeywords.GONE, ListKeywords.FORMER)
                && (!ListKeywords.OLD.isIn(sheet.name()) || sheet.name().equals("Alt"));
    }

    /** A sheet without a year in its name counts as the newest. */
    private static String year(Sheet sheet) {
        Stream<String> words = Cells.words(sheet.name()).stream();
        return words.filter(word -> word.matches("20\\d\\d")).findFirst().orElse("9999");
    }

    private static List<String> header(Sheet sheet) {
        return sheet.rows().stream()
                .filter(Row::hasPersonHeader)
                .findFirst()
                .map(Row::cells)
                .orElse(List.of(sheet.name()));
    }

    private static Stream<String> addresses(Sheet sheet) {
        return sheet.rows().stream()
                .flatMap(Row::filled)
                .filter(cell -> cell.contains("@"))
                .distinct();
    }
}
