package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a workbook (ECMA-376) without keeping its rows in memory. All texts are stored in their
 * cells as text, so a spreadsheet does not calculate them. The rows after the last one that a sheet
 * can have are on the next sheet, which repeats the first row.
 *
 * <p>The checksum of an export comes from writing it again, so equal rows must give equal bytes.
 * That rules out fastexcel, which writes the current time into each file.
 */
final class XlsxWriter implements TableWriter {
    /** The most rows that spreadsheets open. */
    static final int MAX_ROWS = 1_048_576;

    /** Column widths precede the rows in the file, so this many rows are buffered and measured. */
    private static final int MEASURED_ROWS = 500;

    private static final String XML =
            "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
    private static final String SHEET_START =
            XML + "<worksheet xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\">";
    private static final String SHEET_END = "</sheetData></worksheet>";

    // The same rows must give the same bytes, whenever they are exported.
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private final ZipOutputStream zip;
    private final XlsxCells cells = new XlsxCells();
    private final XlsxColumns columns = new XlsxColumns();
    private final int maxRows;
    private @Nullable List<byte[]> bufferedRows = new ArrayList<>();
    private byte[] headerRow = {};
    private int rows;
    private int sheets;

    XlsxWriter(OutputStream output) throws IOException {
        this(output, MAX_ROWS);
    }

    /** A writer that begins a new sheet after the given number of rows. */
    XlsxWriter(OutputStream output, int maxRows) throws IOException {
        this.maxRows = maxRows;
        zip = new ZipOutputStream(output, UTF_8);
        beginSheet();
    }

    @Override
    public void row(@Nullable Object... values) throws IOException {
        byte[] row = cells.row(values);
        if (headerRow.length == 0) {
            headerRow = row;
        }
        if (bufferedRows == null) {
            add(row);
            return;
        }
        columns.measure(values);
        bufferedRows.add(row);
        if (bufferedRows.size() == MEASURED_ROWS) {
            writeWaitingRows();
        }
    }

    @Override
    public void finish() throws IOException {
        writeWaitingRows();
        endSheet();
        entry("xl/styles.xml", XlsxParts.STYLES);
        entry("xl/workbook.xml", XlsxParts.workbook(sheets));
        entry("xl/_rels/workbook.xml.rels", XlsxParts.sheetRelations(sheets));
        entry("_rels/.rels", XlsxParts.ROOT_RELATIONS);
        entry("[Content_Types].xml", XlsxParts.contentTypes(sheets));
        zip.finish();
        zip.flush();
    }

    private void writeWaitingRows() throws IOException {
        List<byte[]> measured = bufferedRows;
        if (measured != null) {
            bufferedRows = null;
            writeColumns();
            for (byte[] row : measured) {
                add(row);
            }
        }
    }

    private void add(byte[] row) throws IOException {
        if (rows == maxRows) {
            endSheet();
            beginSheet();
            writeColumns();
            write(headerRow);
        }
        write(row);
    }

    private void writeColumns() throws IOException {
        zip.write((columns.xml() + "<sheetData>").getBytes(UTF_8));
    }

    private void beginSheet() throws IOException {
        sheets++;
        rows = 0;
        begin("xl/worksheets/sheet" + sheets + ".xml");
        zip.write(SHEET_START.getBytes(UTF_8));
    }

    private void endSheet() throws IOException {
        zip.write(SHEET_END.getBytes(UTF_8));
        zip.closeEntry();
    }

    private void write(byte[] row) throws IOException {
        zip.write(row);
        rows++;
    }

    private void entry(String name, String content) throws IOException {
        begin(name);
        zip.write((XML + content).getBytes(UTF_8));
        zip.closeEntry();
    }

    private void begin(String name) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(ENTRY_TIME);
        zip.putNextEntry(entry);
    }
}
