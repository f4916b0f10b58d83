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
     * @param uploads the document's uploaded pictures as JPEGs, by file key
     */
    void write(Map<String, byte[]> uploads, DocxPictures pictures) {
        List<List<String>> rows = block.rowsOrNone();
        String text = block.textOrNone();
        switch (block.type()) {
            case CHAPTER, SECTION -> addParagraph("Heading1", text);
            case HEADING -> addParagraph("Heading2", text);
            case SUBHEADING -> addUserText("Heading3", text);
            case PARAGRAPH -> addUserText("Normal", text);
            case EMPHASIS -> addParagraph("Result", text);
            case LIST -> rows.forEach(row -> addParagraph("ListBullet", String.join(" ", row)));
            case FACTS, HASHES -> addTable("Facts", TableColumn.ofFacts(rows), List.of(), rows);
            case TABLE ->
                    addTable(
                            "Figures",
                            TableColumn.ofTable(rows),
                            rows.isEmpty() ? List.of() : rows.getFirst(),
                            rows.stream().skip(1).toList());
            case PICTURE -> {
                if (!addPicture(PrintSize.FIGURE, uploads, pictures)) {
                    addUserText("Normal", text);
                }
            }
            case PROFILE -> {
                addUserText("Heading3", text);
                addPicture(PrintSize.PORTRAIT, uploads, pictures);
            }
            case QR_CODE -> rows.forEach(row -> addQrCode(row, pictures));
            case SIGNATURES -> addSignatures(rows);
        }
    }

    private DocxElement addParagraph(String style, String text) {
        return addParagraph(body, style, text, isRightToLeft, keepsWithNext);
    }

    /** Adds user-written text in its own direction, which may differ from the document's. */
    private void addUserText(String style, String text) {
        int leftToRightMajority = Xhtml.leftToRightMajority(text);
        addParagraph(
                body,
                style,
                text,
                leftToRightMajority == 0 ? isRightToLeft : leftToRightMajority < 0,
                keepsWithNext);
    }

    private DocxElement addParagraph(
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
    private boolean addPicture(PrintSize box, Map<String, byte[]> uploads, DocxPictures pictures) {
        String key = block.picture();
        byte[] jpeg = key == null ? null : uploads.get(key);
        PrintSize size = key == null ? null : box.fit(key).orElse(null);
        if (key == null || jpeg == null || size == null) {
            return false;
        }
        pictures.drawUpload(addParagraph("Normal", ""), key, jpeg, size, block.textOrNone());
        return true;
    }

    private void addQrCode(List<String> row, DocxPictures pictures) {
        pictures.drawQrCode(addParagraph("Normal", ""), row.getFirst(), row.getLast());
        addParagraph("Normal", row.getLast());
        addParagraph(body, "Code", row.getFirst(), false, keepsWithNext);
    }

    private void addSignatures(List<List<String>> lines) {
        if (!lines.isEmpty()) {
            DocxElement row =
                    addEmptyTable(
                                    "Facts",
                                    Collections.nCopies(lines.size(), new TableColumn(1, false)))
                            .add("w:tr");
            row.add("w:trPr").add("w:cantSplit");
            for (List<String> line : lines) {
                DocxElement cell = row.add("w:tc");
                for (int i = 0; i < line.size(); i++) {
                    addParagraph(
                            cell, i == 0 ? "Signature" : "Cell", line.get(i), isRightToLeft, false);
                }
            }
            addParagraph("Gap", "");
        }
    }

    private void addTable(
            String style, List<TableColumn> columns, List<String> head, List<List<String>> rows) {
        boolean hasHead = !head.stream().allMatch(String::isBlank);
        if (hasHead || !rows.isEmpty()) {
            DocxElement table = addEmptyTable(style, columns);
            if (hasHead) {
                addRow(table, columns, head, true);
            }
            rows.forEach(cells -> addRow(table, columns, cells, false));
            // Word would join two tables that touch.
            addParagraph("Gap", "");
        }
    }

    private DocxElement addEmptyTable(String style, List<TableColumn> columns) {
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

    private void addRow(
            DocxElement table, List<TableColumn> columns, List<String> cells, boolean isHead) {
        DocxElement row = table.add("w:tr");
        DocxElement properties = row.add("w:trPr");
        properties.add("w:cantSplit");
        properties.addIf(isHead, "w:tblHeader");
        for (int i = 0; i < columns.size(); i++) {
            boolean isCode = block.type() == Type.HASHES && i > 0;
            String style =
                    (isHead ? "Head" : "") + (columns.get(i).hasAmounts() ? "Amount" : "Cell");
            addParagraph(
                    row.add("w:tc"),
                    isCode ? "Code" : style,
                    TableColumn.cell(cells, i),
                    isRightToLeft && !isCode,
                    isHead || keepsWithNext);
        }
    }
}
