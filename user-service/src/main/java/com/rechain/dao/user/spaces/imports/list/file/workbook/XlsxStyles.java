package com.rechain.dao.user.spaces.imports.list.file.workbook;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.CellStyle;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;

/** The formats of the cells in an Excel workbook. */
final class XlsxStyles {
    // Quoted text, escaped characters and colours in a number format.
    private static final Pattern LITERALS =
            Pattern.compile("(?i)\"[^\"]*\"?|[\\\\_*].|\\[[^\\]]*]?|General");
    private static final Pattern DATE = Pattern.compile("(?i)[dmyh]");
    private static final Pattern DIGITS = Pattern.compile("0(?:\\.([0#]+))?");
    private static final Pattern BLACK = Pattern.compile("(..)?000000//|/1/|//(8|64)?");
    private static final Pattern WHITE = Pattern.compile("(..)?FFFFFF//|/0/|//(9|64|65)?");
    private static final int MAX_STYLES = 200_000;
    private static final Format GENERAL = new Format(CellStyle.PLAIN, false);

    record Format(CellStyle style, boolean isDate) {}

    private final Map<Integer, String> codes = new HashMap<>();
    private final Map<Integer, CellStyle> fonts = new HashMap<>();
    private final Map<Integer, String> fills = new HashMap<>();
    private final Map<Integer, Format> formats = new HashMap<>();

    Format get(int index) {
        return formats.getOrDefault(index, GENERAL);
    }

    void read(XmlCursor xml) throws XMLStreamException {
        while (xml.nextWithin("styleSheet")) {
            switch (xml.name()) {
                case "numFmt" ->
                        codes.put(
                                xml.number("numFmtId", 0),
                                Cells.shorten(xml.attribute("formatCode")));
                case "font" -> fonts.put(fonts.size(), font(xml));
                case "fill" -> fills.put(fills.size(), fill(xml));
                case "xf" -> formats.put(formats.size(), format(xml));
                case "cellStyleXfs", "dxfs", "extLst", "Choice" -> xml.skip();
                default -> {}
            }
            if (codes.size() + fonts.size() + fills.size() + formats.size() > MAX_STYLES) {
                throw RowCollector.tooLarge();
            }
        }
    }

    private static CellStyle font(XmlCursor xml) throws XMLStreamException {
        boolean isStruck = false;
        String colour = "";
        while (xml.nextWithin("font")) {
            isStruck |= xml.is("strike") && xml.flag("val", true);
            colour = xml.is("color") ? colour(xml, BLACK) : colour;
        }
        return new CellStyle(isStruck, colour, -1, false);
    }

    private static String fill(XmlCursor xml) throws XMLStreamException {
        String colour = "";
        while (xml.nextWithin("fill")) {
            colour = xml.is("fgColor") ? colour(xml, WHITE) : colour;
        }
        return colour;
    }

    private static String colour(XmlCursor xml, Pattern usual) {
        Stream<String> parts = Stream.of("rgb", "theme", "indexed").map(xml::attribute);
        String colour = String.join("/", parts.toList()) + xml.attribute("tint");
        return usual.matcher(colour).matches() ? "" : Cells.shorten(colour);
    }

    private Format format(XmlCursor xml) {
        int id = xml.number("numFmtId", 0);
        String signs = LITERALS.matcher(codes.getOrDefault(id, builtIn(id))).replaceAll("");
        Matcher digits = DIGITS.matcher(signs.replaceFirst("0+", "0"));
        int decimals =
                digits.find() && !signs.matches(".*[/E].*")
                        ? Objects.toString(digits.group(1), "").length()
                        : -1;
        CellStyle font = fonts.getOrDefault(xml.number("fontId", 0), CellStyle.PLAIN);
        String colours = font.colours() + fills.getOrDefault(xml.number("fillId", 0), "");
        return new Format(
                new CellStyle(font.isStruck(), colours, decimals, signs.contains("%")),
                DATE.matcher(signs).find());
    }

    /** The built-in number formats of ECMA-376, reduced to the differences that matter here. */
    private static String builtIn(int id) {
        return switch (id) {
            case 1, 3, 37, 38 -> "0";
            case 2, 4, 39, 40 -> "0.00";
            case 9 -> "0%";
            case 10 -> "0.00%";
            // Dates in East Asia.
            case 27, 28, 29, 30, 31, 34, 35, 36, 50, 51, 52, 53, 54, 55, 56, 57, 58 -> "d";
            default -> (id >= 14 && id <= 22) || (id >= 45 && id <= 47) ? "d" : "";
        };
    }
}
