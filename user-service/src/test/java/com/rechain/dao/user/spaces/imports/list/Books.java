package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes small workbooks for tests. */
public final class Books {
    private static final String MAIN =
            "xmlns:x='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
    private static final String TYPE =
            "application/vnd.openxmlformats-officedocument.spreadsheetml.";
    private static final String URN = "urn:oasis:names:tc:opendocument:xmlns:";

    private Books() {}

    /**
     * XLSX with prefixed tags and without the numbers of rows, as some libraries write it. Style 1
     * is a percentage, 2 a date, 3 struck out, 4 grey, 5 empty, 6 red.
     *
     * @param sheets for each its name, which begins with _ if it is hidden, and its rows
     */
    public static byte[] xlsx(String... sheets) {
        Map<String, String> parts = new LinkedHashMap<>();
        StringBuilder names = new StringBuilder();
        StringBuilder targets = new StringBuilder();
        for (int i = 0; i < sheets.length; i += 2) {
            String state = sheets[i].startsWith("_") ? "hidden" : "visible";
            names.append(
                    "<x:sheet name='%s' state='%s' r:id='r%d'/>".formatted(sheets[i], state, i));
            targets.append("<Relationship Id='r%d' Target='sheet%d.xml'/>".formatted(i, i));
            parts.put(
                    "xl/sheet" + i + ".xml",
                    "<x:worksheet %s><x:sheetData>%s</x:sheetData></x:worksheet>"
                            .formatted(MAIN, sheets[i + 1]));
        }
        parts.put(
                "[Content_Types].xml",
                ("<Types><Override PartName='/xl/styles.xml' ContentType='%1$sstyles+xml'/>"
                                + "<Override PartName='/xl/texts.xml' ContentType='%1$ssharedStrings+xml'/></Types>")
                        .formatted(TYPE));
        parts.put("xl/texts.xml", "<sst/>");
        parts.put(
                "xl/styles.xml",
                "<styleSheet><fonts><font/><font><strike/></font><font><color rgb='FF999999'/></font><font><color rgb='FFFF0000'/></font></fonts>"
                        + "<cellXfs><xf numFmtId='0'/><xf numFmtId='10'/><xf numFmtId='16'/><xf fontId='1'/><xf fontId='2'/><xf/><xf fontId='3'/></cellXfs></styleSheet>");
        parts.put(
                "xl/workbook.xml",
                "<x:workbook %s xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'><x:sheets>%s</x:sheets></x:workbook>"
                        .formatted(MAIN, names));
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
        return zip(parts);
    }

    /** A row of XLSX. A cell that begins with a tag is XML; any other is a text. */
    public static String row(String... cells) {
        return Stream.of(cells)
                .map(cell ->
                        cell.startsWith("<")
                                ? cell
                                : "<x:c t='inlineStr'><x:is><x:t>" + cell + "</x:t></x:is></x:c>")
                .collect(Collectors.joining("", "<x:row>", "</x:row>"));
    }

    /** A number in XLSX. */
    public static String number(String value, int style) {
        return "<x:c s='%d'><x:v>%s</x:v></x:c>".formatted(style, value);
    }

    /** ODS with these tables. The style "off" hides one. */
    static byte[] ods(String tables) {
        String content =
                "<o:document-content xmlns:o='%1$soffice:1.0' xmlns:t='%1$stable:1.0' xmlns:s='%1$sstyle:1.0' xmlns='%1$stext:1.0'>"
                        + "<s:style s:name='off'><s:table-properties t:display='false'/></s:style>%2$s</o:document-content>";
        return zip(Map.of("content.xml", content.formatted(URN, tables)));
    }

    static byte[] zip(Map<String, String> parts) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }
}
