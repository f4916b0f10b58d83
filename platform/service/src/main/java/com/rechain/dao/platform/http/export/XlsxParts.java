package com.rechain.dao.platform.http.export;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The XML files of an Excel workbook (XLSX) other than its worksheets. */
final class XlsxParts {
    static final String ROOT_RELATIONS =
            """
            <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">\
            <Relationship Id="rId1" Target="xl/workbook.xml" \
            Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument"/>\
            </Relationships>\
            """;

    /** Style 0 is the default, and style 1 is for dates. */
    static final String STYLES =
            """
            <styleSheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main">\
            <numFmts count="1"><numFmt numFmtId="164" \
            formatCode="yyyy\\-mm\\-dd\\ hh:mm:ss\\ &quot;UTC&quot;"/></numFmts>\
            <fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>\
            <fills count="2"><fill><patternFill patternType="none"/></fill>\
            <fill><patternFill patternType="gray125"/></fill></fills>\
            <borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>\
            <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>\
            <cellXfs count="2"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>\
            <xf numFmtId="164" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/></cellXfs>\
            <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>\
            </styleSheet>\
            """;

    private static final String SHEET = "<sheet name=\"%1$d\" sheetId=\"%1$d\" r:id=\"rId%1$d\"/>";
    private static final String SHEET_RELATION =
            """
            <Relationship Id="rId%1$d" Target="worksheets/sheet%1$d.xml" \
            Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet"/>\
            """;
    private static final String SHEET_TYPE =
            """
            <Override PartName="/xl/worksheets/sheet%d.xml" \
            ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.worksheet+xml"/>\
            """;

    private XlsxParts() {}

    static String workbook(int sheets) {
        return """
        <workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" \
        xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">\
        <sheets>%s</sheets></workbook>\
        """
                .formatted(each(sheets, SHEET));
    }

    static String sheetRelations(int sheets) {
        return """
        <Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">%s\
        <Relationship Id="styles" Target="styles.xml" \
        Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/styles"/></Relationships>\
        """
                .formatted(each(sheets, SHEET_RELATION));
    }

    static String contentTypes(int sheets) {
        return """
        <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">\
        <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>\
        <Override PartName="/xl/styles.xml" \
        ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml"/>\
        <Override PartName="/xl/workbook.xml" \
        ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml"/>%s</Types>\
        """
                .formatted(each(sheets, SHEET_TYPE));
    }

    private static String each(int sheets, String template) {
        return IntStream.rangeClosed(1, sheets)
                .mapToObj(template::formatted)
                .collect(Collectors.joining());
    }
}
