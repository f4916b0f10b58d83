package com.rechain.dao.media.pdf;

import com.rechain.dao.media.pdf.PdfRequest.Block;
import com.rechain.dao.media.pdf.PdfRequest.Type;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Writes one block as paragraphs or a table of a DOCX file. The names of styles are those of {@code
 * styles.xml}.
 *
 * @param keepsWithNext whether the next block belongs on the same page
 */
record DocxBlock(DocxElement body, Block block, boolean isRightToLeft, boolean keepsWithNext) {
    /** The width between the margins of A4, in twentieths of a point. */
    private static final int TEXT_WIDTH = 9_638;

    /**
     * @param uploads JPEGs by their keys
     */
    void write(Map<String, byte[]> uploads, DocxPictures pictures) {
        List<List<String>> rows = block.rowsOrNone();
        String text = block.textOrNone();
        switch (block.type()) {
            case CHAPTER, SECTION -> paragraph("Heading1", text);
            case HEADING -> paragraph("Heading2", text);
            case SUBHEADING -> quoted("Heading3", text);
            case PARAGRAPH -> quoted("Normal", text);
            case EMPHASIS -> paragraph("Result", text);
            case LIST -> rows.forEach(row -> paragraph("ListBullet", String.join(" ", row)));
            case FACTS, HASHES -> table("Facts", TableColumn.ofFacts(rows), List.of(), rows);
            case TABLE ->
                    table(
                            "Figures",
                            TableColumn.ofTable(rows),
                            rows.isEmpty() ? List.of() : rows.getFirst(),
                            rows.stream().skip(1).toList());
            case PICTURE -> {
                if (!picture(PictureBox.FIGURE, uploads, pictures)) {
                    quoted("Normal", text);
                }
            }
            case PROFILE -> {
                quoted("Heading3", text);
                picture(PictureBox.PORTRAIT, uploads, pictures);
            }
            case QR_CODE -> rows.forEach(row -> qrCode(row, pictures));
            case SIGNATURES -> signatures(rows);
        }
    }

    private DocxElement paragraph(String style, String text) {
        return paragraph(body, style, text, isRightToLeft, keepsWithNext);
    }

    /** Adds user-written text in its own direction, which may differ from the document's. */
    private void quoted(String style, String text) {
        int rightward = Xhtml.rightwardLetters(text);
        paragraph(body, style, text, rightward == 0 ? isRightToLeft : rightward < 0, keepsWithNext);
    }

    private DocxElement paragraph(
            DocxElement parent, String style, String text, boolean isBidi, boolean keepsNext) {
        DocxElement paragraph = parent.add("w:p");
        DocxElement properties = paragraph.add("w:pPr");
        properties.add("w:pStyle", "w:val", style);
        properties.addIf(keepsNext, "w:keepNext");
        properties.addIf(block.type() == Type.CHAPTER, "w:pageBreakBefore");
        properties.addIf(isBidi || isRightToLeft, "w:bidi", "w:val", isBidi);
        paragraph.addRuns(text, isBidi, block.isSmall());
        return paragraph;
    }

    /** Adds the picture; false if the block has none or the caller may not read it. */
    private boolean picture(PictureBox box, Map<String, byte[]> uploads, DocxPictures pictures) {
        String key = block.picture();
        byte[] jpeg = key == null ? null : uploads.get(key);
        PictureBox size = key == null ? null : box.fit(key).orElse(null);
        if (key == null || jpeg == null || size == null) {
            return false;
        }
        pictures.drawUpload(paragraph("Normal", ""), key, jpeg, size, block.textOrNone());
        return true;
    }

    private void qrCode(List<String> row, DocxPictures pictures) {
        pictures.drawQrCode(paragraph("Normal", ""), row.getFirst(), row.getLast());
        paragraph("Normal", row.getLast());
        paragraph(body, "Code", row.getFirst(), false, keepsWithNext);
    }

    private void signatures(List<List<String>> lines) {
        if (!lines.isEmpty()) {
            DocxElement row =
                    grid("Facts", Collections.nCopies(lines.size(), new TableColumn(1, false)))
                            .add("w:tr");
            row.add("w:trPr").add("w:cantSplit");
            for (List<String> line : lines) {
                DocxElement cell = row.add("w:tc");
                for (int i = 0; i < line.size(); i++) {
                    paragraph(
                            cell, i == 0 ? "Signature" : "Cell", line.get(i), isRightToLeft, false);
                }
            }
            paragraph("Gap", "");
        }
    }

    private void table(
            String style, List<TableColumn> columns, List<String> head, List<List<String>> rows) {
        boolean hasHead = !head.stream().allMatch(String::isBlank);
        if (hasHead || !rows.isEmpty()) {
            DocxElement table = grid(style, columns);
            if (hasHead) {
                row(table, columns, head, true);
            }
            rows.forEach(cells -> row(table, columns, cells, false));
            // Word would join two tables that touch.
            paragraph("Gap", "");
        }
    }

    private DocxElement grid(String style, List<TableColumn> columns) {
        DocxElement table = body.add("w:tbl");
        DocxElement properties = table.add("w:tblPr");
        properties.add("w:tblStyle", "w:val", style);
        properties.addIf(isRightToLeft, "w:bidiVisual");
        properties.add("w:tblW", "w:w", TEXT_WIDTH, "w:type", "dxa");
        properties.add("w:tblLayout", "w:type", "fixed");
        DocxElement grid = table.add("w:tblGrid");
        int total = columns.stream().mapToInt(TableColumn::width).sum();
        columns.forEach(
                column -> grid.add("w:gridCol", "w:w", TEXT_WIDTH * column.width() / total));
        return table;
    }

    private void row(
            DocxElement table, List<TableColumn> columns, List<String> cells, boolean isHead) {
        DocxElement row = table.add("w:tr");
        DocxElement properties = row.add("w:trPr");
        properties.add("w:cantSplit");
        properties.addIf(isHead, "w:tblHeader");
        for (int i = 0; i < columns.size(); i++) {
            boolean isCode = block.type() == Type.HASHES && i > 0;
            String style =
                    (isHead ? "Head" : "") + (columns.get(i).hasAmounts() ? "Amount" : "Cell");
            paragraph(
                    row.add("w:tc"),
                    isCode ? "Code" : style,
                    TableColumn.cell(cells, i),
                    isRightToLeft && !isCode,
                    isHead || keepsWithNext);
        }
    }
}
