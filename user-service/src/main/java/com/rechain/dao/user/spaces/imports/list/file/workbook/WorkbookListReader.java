package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.jspecify.annotations.Nullable;

/** Finds the sheet with the list in a workbook, and reads it. */
public final class WorkbookListReader {
    private static final Duration MAX_XLSX_TIME = Duration.ofSeconds(15);

    /** The number of rows sampled from each sheet to see whether it lists people. */
    private static final int SAMPLE_ROWS = 50;

    private interface Sheets {
        List<Sheet> read(ToIntFunction<String> wanted) throws IOException, XMLStreamException;
    }

    private WorkbookListReader() {}

    /** Reads the sheet named {@code chosen}, or if null the first visible one with people. */
    public static ListFile read(byte[] file, @Nullable String chosen) {
        try (WorkbookArchive archive = new WorkbookArchive(file)) {
            ZipArchiveEntry content = archive.get("content.xml").orElse(null);
            if (content != null) {
                Sheets book = wanted -> OdsSheets.read(archive.xml(content), wanted);
                return read(ListFormat.ODS, book, chosen);
            }
            XlsxSheets sheets = new XlsxSheets(archive);
            return read(ListFormat.XLSX, wanted -> sheets.read(wanted, MAX_XLSX_TIME), chosen);
        } catch (ProblemException e) {
            throw e;
        } catch (IOException | XMLStreamException | RuntimeException _) {
            // The libraries report a damaged file by many kinds of exceptions.
            throw ListFileErrors.damaged();
        }
    }

    private static ListFile read(ListFormat format, Sheets book, @Nullable String chosen)
            throws IOException, XMLStreamException {
        int[] sampled = {0};
        List<Sheet> sheets =
                book.read(_ -> ++sampled[0] <= SAMPLE_ROWS ? SAMPLE_ROWS : 1).stream()
                        .filter(sheet -> !sheet.rows().isEmpty())
                        .toList();
        List<String> names = sheets.stream().map(Sheet::name).distinct().toList();
        boolean takesAll = ListFile.ALL_SHEETS.equals(chosen);
        if (chosen != null && !takesAll && !names.contains(chosen)) {
            throw ListFileErrors.unreadable(
                    "sheet",
                    "The workbook has no sheet %s with content.".formatted(Cells.quote(chosen)));
        }
        List<Sheet> likely = withPeople(sheets);
        List<String> meant =
                chosen == null ? likely.stream().map(Sheet::name).toList() : List.of(chosen);
        Sheet taken =
                takesAll
                        ? readJoinedSheets(book, WorksheetGuess.withoutCover(likely))
                        : readWholeSheet(book, meant.stream().findFirst().orElse(""));
        List<Sheet> offered = sheets.stream().filter(one -> meant.contains(one.name())).toList();
        String best = WorksheetGuess.of(offered);
        BitSet hidden = taken.hiddenColumns();
        ListFile.Register register = register(book, sheets, taken);
        return new ListFile(
                format, taken.rows(), '\0', names, meant, false, hidden, best, register);
    }

    private static ListFile.@Nullable Register register(
            Sheets book, List<Sheet> samples, Sheet taken) throws IOException, XMLStreamException {
        Sheet found =
                samples.stream()
                        .filter(sheet -> !sheet.hidden() && WorksheetGuess.isCurrent(sheet))
                        .filter(sheet -> !hasPeople(sheet) && hasWeights(sheet))
                        .findFirst()
                        .orElse(null);
        if (found == null || hasWeights(taken)) {
            return null;
        }
        try {
            return new ListFile.Register(found.name(), readWholeSheet(book, found.name()).rows());
        } catch (ProblemException _) {
            // An unreadable extra sheet must not block the import. Its headers still raise a
            // question.
            return new ListFile.Register(
                    found.name(), found.rows().stream().filter(Row::hasWeightHeader).toList());
        }
    }

    private static boolean hasWeights(Sheet sheet) {
        return sheet.rows().stream().limit(SAMPLE_ROWS).anyMatch(Row::hasWeightHeader);
    }

    private static Sheet readWholeSheet(Sheets book, String wanted)
            throws IOException, XMLStreamException {
        Set<String> unread = new HashSet<>(Set.of(wanted));
        return book.read(name -> unread.remove(name) ? Integer.MAX_VALUE : 0).stream()
                .filter(sheet -> !sheet.rows().isEmpty())
                .findFirst()
                .orElse(new Sheet("", false, List.of(), new BitSet()));
    }

    private static Sheet readJoinedSheets(Sheets book, List<Sheet> samples)
            throws IOException, XMLStreamException {
        if (samples.size() > ListFile.MAX_SHEETS) {
            throw ListFileErrors.tooLarge(
                    "At most %d sheets can be read as one list".formatted(ListFile.MAX_SHEETS));
        }
        RowCollector rows = new RowCollector();
        BitSet hiddenColumns = new BitSet();
        for (Sheet sample : samples) {
            Sheet sheet = readWholeSheet(book, sample.name());
            rows.addTable(sample.name(), sheet.rows());
            hiddenColumns.or(sheet.hiddenColumns());
        }
        return new Sheet(ListFile.ALL_SHEETS, false, rows.rows(), hiddenColumns);
    }

    private static List<Sheet> withPeople(List<Sheet> sheets) {
        List<Sheet> visible = sheets.stream().filter(sheet -> !sheet.hidden()).toList();
        List<Sheet> likely = visible.stream().filter(WorkbookListReader::hasPeople).toList();
        return likely.isEmpty() ? visible : likely;
    }

    private static boolean hasPeople(Sheet sheet) {
        return sheet.rows().stream().anyMatch(row -> row.hasAddress() || row.hasPersonHeader());
    }
}
