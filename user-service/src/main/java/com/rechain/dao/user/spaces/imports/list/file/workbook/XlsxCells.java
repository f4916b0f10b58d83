package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.CellStyle;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

/** Reads the cells of an Excel workbook. For a formula it uses the cached value. */
final class XlsxCells {
    private static final Pattern ESCAPED_BREAK = Pattern.compile("_x000[AD9]_");
    private static final int MAX_TEXTS = 1_000_000;

    private record Text(String value, boolean isStruck) {}

    private final List<Text> shared = new ArrayList<>();
    private final XlsxStyles styles;
    private final LocalDate dayZero;

    XlsxCells(XlsxStyles styles, boolean countsFrom1904) {
        this.styles = styles;
        dayZero = countsFrom1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
    }

    void readSharedTexts(XmlCursor xml) throws XMLStreamException {
        while (xml.nextWithin("sst") && shared.size() < MAX_TEXTS) {
            if (xml.is("si")) {
                shared.add(text(xml));
            }
        }
    }

    /** Adds the cell at the cursor to {@code sheet}. */
    void read(XmlCursor xml, int row, int column, WorksheetBuilder sheet)
            throws XMLStreamException {
        String type = xml.attribute("t");
        XlsxStyles.Format format = styles.get(xml.number("s", 0));
        Text text = content(xml, type, formula -> sheet.notes().addLink(row, column, formula));
        String value = text.value();
        boolean isNumber = (type.isEmpty() || type.equals("n")) && WorksheetNumbers.isNumber(value);
        if (isNumber && format.isDate()) {
            value = date(Double.parseDouble(value));
        } else if (isNumber) {
            value = WorksheetNumbers.text(new BigDecimal(value), format.style().isPercentage());
        }
        CellStyle style = text.isStruck() ? format.style().struck() : format.style();
        sheet.setCell(column, value, isNumber && !format.isDate(), style);
    }

    /** Formats values below one day as a time, so they are not taken for a past leaving date. */
    private String date(double days) {
        if (days >= 0 && days < 1) {
            long seconds = Math.round(days * Duration.ofDays(1).toSeconds());
            return LocalTime.MIDNIGHT.plusSeconds(seconds).toString();
        }
        LocalDate date = dayZero.plusDays((int) days);
        return date.getYear() > 9999 ? "#VALUE!" : date.toString();
    }

    private Text content(XmlCursor xml, String type, Consumer<String> onFormula)
            throws XMLStreamException {
        Text text = new Text("", false);
        String formula = null;
        while (xml.nextWithin("c")) {
            switch (xml.name()) {
                case "f" -> {
                    formula = xml.text();
                    onFormula.accept(formula);
                }
                case "is" -> text = text(xml);
                case "v" -> text = value(xml.text().strip(), type);
                default -> {}
            }
        }
        // Scripts write formulas without cached values. Do not treat such a cell as empty.
        boolean isUnsaved = text.value().isEmpty() && !type.equals("str") && !type.equals("s");
        return formula != null && isUnsaved ? new Text("=" + Cells.shorten(formula), false) : text;
    }

    private Text value(String value, String type) {
        return switch (value.isEmpty() ? "" : type) {
            case "s" -> {
                if (Long.parseLong(value) >= MAX_TEXTS) {
                    throw RowCollector.tooLarge();
                }
                yield shared.get(Integer.parseInt(value));
            }
            case "b" ->
                    new Text(Boolean.toString(value.equals("1") || value.equals("true")), false);
            case "d" -> new Text(unescaped(value).replaceFirst("T.*", ""), false);
            default -> new Text(unescaped(value), false);
        };
    }

    static String plainText(XmlCursor xml) throws XMLStreamException {
        return text(xml).value();
    }

    private static Text text(XmlCursor xml) throws XMLStreamException {
        String element = xml.name();
        StringBuilder text = new StringBuilder();
        boolean isStruck = false;
        while (xml.nextWithin(element)) {
            switch (xml.name()) {
                case "t" -> BoundedXml.requireShort(text.append(xml.text()));
                case "strike" -> isStruck |= xml.flag("val", true);
                // The pronunciation of Japanese text.
                case "rPh" -> xml.skip();
                default -> {}
            }
        }
        return new Text(unescaped(text), isStruck);
    }

    private static String unescaped(CharSequence text) {
        BoundedXml.requireShort(text);
        return Cells.trim(ESCAPED_BREAK.matcher(text).replaceAll("\n"));
    }
}
