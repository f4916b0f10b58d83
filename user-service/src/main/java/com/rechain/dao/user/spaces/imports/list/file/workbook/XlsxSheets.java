package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;

/** Reads the sheets of an Excel workbook as streams. */
final class XlsxSheets {
    private static final Pattern REFERENCE = Pattern.compile("([A-Z]{1,3})\\d{1,7}");
    private static final Pattern RANGE =
            Pattern.compile("([A-Z]{1,3}(\\d{1,7})):[A-Z]{1,3}(\\d{1,7})");
    private static final String COMMENTS =
            "http://schemas.openxmlformats.org/officeDocument/2006/relationships/comments";
    private static final int MAX_ENTRIES = 10_000;

    private record Tab(String name, boolean isHidden, String target) {}

    private final WorkbookArchive archive;
    private final List<Tab> tabs = new ArrayList<>();
    private final XlsxCells cells;

    XlsxSheets(WorkbookArchive archive) throws IOException, XMLStreamException {
        this.archive = archive;
        Map<String, String> types =
                pairs("[Content_Types].xml", "Types", "ContentType", "PartName");
        XlsxStyles styles = new XlsxStyles();
        cells = new XlsxCells(styles, readTabs(part(types, "main", "/workbook.xml").orElseThrow()));
        Optional<ZipArchiveEntry> formats = part(types, "styles", "/styles.xml");
        if (formats.isPresent()) {
            styles.read(archive.xml(formats.get()));
        }
        Optional<ZipArchiveEntry> texts = part(types, "sharedStrings", "/sharedStrings.xml");
        if (texts.isPresent()) {
            cells.readSharedTexts(archive.xml(texts.get()));
        }
    }

    private Optional<ZipArchiveEntry> part(
            Map<String, String> types, String type, String usualName) {
        String name =
                types.entrySet().stream()
                        .filter(one -> one.getKey().endsWith("." + type + "+xml"))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .orElse(usualName);
        return archive.find(name).filter(part -> part.getSize() != 0);
    }

    /** Maps one attribute to another, for all elements of a part that have both. */
    private Map<String, String> pairs(String part, String root, String key, String value)
            throws IOException, XMLStreamException {
        Map<String, String> pairs = new HashMap<>();
        XmlCursor xml = archive.xml(archive.find(part).orElseThrow());
        while (xml.nextWithin(root) && pairs.size() < RowCollector.MAX_ROWS) {
            if (!xml.attribute(value).isEmpty()) {
                pairs.put(xml.attribute(key), xml.attribute(value));
            }
        }
        return pairs;
    }

    /** Returns whether the workbook counts its dates from 1904. */
    private boolean readTabs(ZipArchiveEntry book) throws IOException, XMLStreamException {
        Map<String, String> targets = relations(book.getName(), "Id");
        boolean countsFrom1904 = false;
        for (XmlCursor xml = archive.xml(book); xml.nextWithin("workbook"); ) {
            countsFrom1904 |= xml.flag("date1904", false);
            String target = targets.get(xml.attribute("id"));
            if (xml.is("sheet") && target != null) {
                boolean isHidden = !Set.of("", "visible").contains(xml.attribute("state"));
                tabs.add(new Tab(xml.attribute("name"), isHidden, target));
            }
            if (tabs.size() > MAX_ENTRIES) {
                throw RowCollector.tooLarge();
            }
        }
        return countsFrom1904;
    }

    /** Reads all sheets, each up to the row limit for its name. */
    List<Sheet> read(ToIntFunction<String> maxRowsBySheet, Duration maxTime)
            throws IOException, XMLStreamException {
        long deadline = System.nanoTime() + maxTime.toNanos();
        List<Sheet> sheets = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Tab tab : tabs) {
            WorksheetBuilder sheet = new WorksheetBuilder(maxRowsBySheet.applyAsInt(tab.name()));
            ZipArchiveEntry part = find(tab.target()).orElseThrow();
            // Sheets that share a part would multiply the unpacked size.
            if (!seen.add(part.getName())) {
                throw ListFileErrors.damaged();
            }
            XmlCursor xml = archive.xml(part);
            Map<String, String> related = sheet.isFull() ? Map.of() : relations(tab.target(), "Id");
            // Skip chart sheets, which have another root element.
            boolean hasCells = xml.nextWithin("") && xml.is("worksheet");
            for (int row = 0; hasCells && !sheet.isFull() && xml.nextWithin("worksheet"); ) {
                String cell = xml.is("hyperlink") ? xml.attribute("ref").split(":", 2)[0] : "";
                if (REFERENCE.matcher(cell).matches()) {
                    String target = related.getOrDefault(xml.attribute("id"), "");
                    sheet.notes().addLink(row(cell), column(cell), target);
                }
                row = readElement(xml, sheet, row);
                requireTime(deadline, maxTime);
            }
            if (!sheet.isFull()) {
                readComments(tab, sheet.notes());
            }
            sheets.add(sheet.build(tab.name(), tab.isHidden()));
            requireTime(deadline, maxTime);
        }
        return sheets;
    }

    private Optional<ZipArchiveEntry> find(String target) {
        return archive.find(target.replaceFirst("^[./]*", "/"));
    }

    /** The targets that a part refers to, by their Id or Type. */
    private Map<String, String> relations(String part, String key)
            throws IOException, XMLStreamException {
        String name = "/" + part.substring(part.lastIndexOf('/') + 1) + ".rels";
        return archive.find(name).isEmpty()
                ? Map.of()
                : pairs(name, "Relationships", key, "Target");
    }

    private void readComments(Tab tab, CellNotes notes) throws IOException, XMLStreamException {
        Optional<ZipArchiveEntry> part =
                Optional.ofNullable(relations(tab.target(), "Type").get(COMMENTS))
                        .flatMap(this::find);
        if (part.isEmpty()) {
            return;
        }
        for (XmlCursor xml = archive.xml(part.get()); xml.nextWithin("comments"); ) {
            if (xml.is("comment")) {
                notes.addComment(row(xml.attribute("ref")), XlsxCells.plainText(xml));
            }
        }
    }

    private static int row(String reference) {
        return Integer.parseInt(reference.replaceAll("[A-Z$]|:.*", ""));
    }

    private static void requireTime(long deadline, Duration maxTime) {
        if (System.nanoTime() - deadline > 0) {
            throw ListFileErrors.tooLarge(
                    "A workbook must be readable in %d seconds".formatted(maxTime.toSeconds()));
        }
    }

    /** Reads one element and returns the last row number so far, as rows may omit theirs. */
    private int readElement(XmlCursor xml, WorksheetBuilder sheet, int lastRow)
            throws XMLStreamException {
        if (xml.is("row")) {
            int number = Math.max(lastRow + 1, xml.number("r", 0));
            readRow(xml, sheet, number);
            return number;
        }
        if (xml.is("col") && (xml.flag("hidden", false) || xml.attribute("width").equals("0"))) {
            sheet.hideColumns(xml.number("min", 1) - 1, xml.number("max", 1));
        }
        Matcher range = RANGE.matcher(xml.attribute("ref"));
        if (xml.is("mergeCell") && range.matches()) {
            sheet.merge(column(range.group(1)), row(range.group(2)), row(range.group(3)));
        }
        return lastRow;
    }

    private void readRow(XmlCursor xml, WorksheetBuilder sheet, int number)
            throws XMLStreamException {
        boolean isHidden = xml.flag("hidden", false);
        for (int column = -1; xml.nextWithin("row"); ) {
            if (xml.is("c")) {
                column = xml.attribute("r").isEmpty() ? column + 1 : column(xml.attribute("r"));
                cells.read(xml, number, column, sheet);
            }
        }
        sheet.endRow(number, 1, isHidden);
    }

    private static int column(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        if (!parts.matches()) {
            throw RowCollector.tooLarge();
        }
        return parts.group(1).chars().reduce(0, (sum, letter) -> 26 * sum + letter - 'A' + 1) - 1;
    }
}
