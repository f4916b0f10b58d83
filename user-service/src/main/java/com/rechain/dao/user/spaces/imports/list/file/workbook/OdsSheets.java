package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.CellStyle;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads the sheets of an OpenDocument spreadsheet as a stream. Empty rows and cells, which the
 * format repeats up to the end of the sheet, take no memory.
 */
final class OdsSheets {
    private static final Set<String> NUMBERS = Set.of("float", "percentage", "currency");
    private static final Set<String> NO_COLOUR = Set.of("#000000", "#ffffff", "transparent");
    private static final Pattern DECIMALS = Pattern.compile("[.,](\\d++)\\D*+$");
    private static final int MAX_STYLES = 200_000;

    private final XmlCursor xml;
    private final Set<String> hiddenStyles = new HashSet<>();
    private final Map<String, CellStyle> styles = new HashMap<>();
    private final List<CellStyle> columnStyles = new ArrayList<>();
    private boolean hasStruckText;

    private OdsSheets(XmlCursor xml) {
        this.xml = xml;
    }

    /** Reads all sheets in {@code content.xml}, each up to the row limit for its name. */
    static List<Sheet> read(XmlCursor content, ToIntFunction<String> maxRowsBySheet)
            throws XMLStreamException {
        return new OdsSheets(content).sheets(maxRowsBySheet);
    }

    private List<Sheet> sheets(ToIntFunction<String> maxRowsBySheet) throws XMLStreamException {
        List<Sheet> sheets = new ArrayList<>();
        while (xml.nextWithin("document-content")) {
            if (xml.is("style")) {
                readStyle();
            } else if (xml.is("table")) {
                sheets.add(sheet(maxRowsBySheet));
            }
            if (sheets.size() > RowCollector.MAX_COLUMNS || styles.size() > MAX_STYLES) {
                throw RowCollector.tooLarge();
            }
        }
        return sheets;
    }

    private void readStyle() throws XMLStreamException {
        String name = xml.attribute("name");
        boolean isStruck = false;
        StringBuilder colours = new StringBuilder();
        while (xml.nextWithin("style")) {
            if (xml.is("table-properties") && !xml.flag("display", true)) {
                hiddenStyles.add(name);
            }
            isStruck |= !Set.of("", "none").contains(xml.attribute("text-line-through-style"));
            Stream.of("color", "background-color")
                    .map(xml::attribute)
                    .filter(colour -> !NO_COLOUR.contains(colour))
                    .forEach(colours::append);
            BoundedXml.requireShort(colours);
        }
        styles.put(name, new CellStyle(isStruck, colours.toString(), -1, false));
    }

    private Sheet sheet(ToIntFunction<String> maxRowsBySheet) throws XMLStreamException {
        String name = xml.attribute("name");
        boolean hidden = hiddenStyles.contains(xml.attribute("style-name"));
        WorksheetBuilder sheet = new WorksheetBuilder(maxRowsBySheet.applyAsInt(name));
        columnStyles.clear();
        int number = 1;
        while (xml.nextWithin("table")) {
            boolean isHidden = !Set.of("", "visible").contains(xml.attribute("visibility"));
            if (xml.is("table-column")) {
                readColumns(sheet, isHidden);
            } else if (xml.is("table-row") && !sheet.isFull()) {
                int repeats = repeats("number-rows-repeated");
                for (int column = 0; xml.nextWithin("table-row"); ) {
                    column = readCell(sheet, number, column);
                }
                sheet.endRow(number, repeats, isHidden);
                number = Math.addExact(number, repeats);
            }
        }
        return sheet.build(name, hidden);
    }

    private void readColumns(WorksheetBuilder sheet, boolean isHidden) {
        int first = columnStyles.size();
        int count = Math.min(repeats("number-columns-repeated"), RowCollector.MAX_COLUMNS - first);
        columnStyles.addAll(Collections.nCopies(count, style("default-cell-style-name")));
        if (isHidden) {
            sheet.hideColumns(first, first + count);
        }
    }

    /** Returns the column of the next cell. */
    private int readCell(WorksheetBuilder sheet, int row, int column) throws XMLStreamException {
        int end = Math.addExact(column, repeats("number-columns-repeated"));
        sheet.merge(column, row, row + repeats("number-rows-spanned") - 1);
        CellStyle style =
                xml.attribute("style-name").isEmpty() && column < columnStyles.size()
                        ? columnStyles.get(column)
                        : style("style-name");
        String type = xml.attribute("value-type");
        String value = xml.attribute("value");
        String date = xml.attribute("date-value");
        sheet.notes().addLink(row, column, xml.attribute("formula"));
        String shown = Cells.trim(text(sheet.notes(), row, column));
        // LibreOffice saves an error such as #REF! with the value 0.
        boolean isNumber =
                NUMBERS.contains(type)
                        && !shown.startsWith("#")
                        && WorksheetNumbers.isNumber(value);
        String text =
                isNumber
                        ? WorksheetNumbers.text(new BigDecimal(value), type.equals("percentage"))
                        : date.isEmpty() ? shown : date;
        if (isNumber && (text.contains(".") || type.equals("percentage"))) {
            boolean isPercentage = type.equals("percentage");
            style = new CellStyle(style.isStruck(), style.colours(), decimals(shown), isPercentage);
        }
        for (int i = column; i < end && !text.isEmpty(); i++) {
            sheet.setCell(i, text, isNumber, hasStruckText ? style.struck() : style);
        }
        return end;
    }

    private static int decimals(String shown) {
        Matcher decimals = DECIMALS.matcher(shown);
        return decimals.find() ? decimals.group(1).length() : -1;
    }

    /** The paragraphs of the cell, without its comments and drawings. */
    private String text(CellNotes notes, int row, int column) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        boolean inParagraph = false;
        hasStruckText = false;
        for (int depth = 1; depth > 0; ) {
            int event = xml.reader().next();
            if (event == XMLStreamConstants.START_ELEMENT && xml.is("annotation")) {
                notes.addComment(row, comment());
            } else if (event == XMLStreamConstants.START_ELEMENT) {
                inParagraph = depth == 1 ? xml.is("p") : inParagraph;
                depth++;
                if (inParagraph) {
                    notes.addLink(row, column, xml.attribute("href"));
                    hasStruckText |= style("style-name").isStruck();
                    text.append(
                            switch (xml.name()) {
                                case "p", "line-break" -> "\n";
                                case "s", "tab" -> " ";
                                default -> "";
                            });
                }
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth--;
            } else if (xml.reader().isCharacters() && inParagraph && depth > 1) {
                text.append(xml.reader().getText());
            }
            BoundedXml.requireShort(text);
        }
        return text.toString();
    }

    /** The paragraphs of a comment, which follow its author and date. */
    private String comment() throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        XMLStreamReader reader = xml.reader();
        while (reader.next() != XMLStreamConstants.END_ELEMENT || !xml.is("annotation")) {
            if (reader.isStartElement() && xml.is("p")) {
                text.append(' ');
            } else if (reader.isCharacters() && !text.isEmpty()) {
                text.append(reader.getText());
            }
            BoundedXml.requireShort(text);
        }
        return text.toString();
    }

    private CellStyle style(String attribute) {
        return styles.getOrDefault(xml.attribute(attribute), CellStyle.PLAIN);
    }

    private int repeats(String name) {
        return Math.max(1, xml.number(name, 1));
    }
}
