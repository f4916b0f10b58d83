package com.rechain.dao.media.pdf;

import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the pictures of a DOCX file, and draws them into paragraphs. */
final class DocxPictures {
    private static final int UNITS_PER_MILLIMETRE = 36_000;

    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private int drawingCount;

    /** The pictures by their file names, which are also the ids of their relationships. */
    Map<String, byte[]> files() {
        return files;
    }

    void drawQrCode(DocxElement paragraph, String address, String description) {
        String file = "code" + files.size() + ".png";
        files.put(file, QrPicture.png(address));
        draw(paragraph, file, new PrintSize(24, 24), description);
    }

    /** Draws an uploaded picture. Its file is stored once, however often it is drawn. */
    void drawUpload(
            DocxElement paragraph, String key, byte[] jpeg, PrintSize size, String description) {
        String file = "picture-" + key + ".jpeg";
        files.put(file, jpeg);
        draw(paragraph, file, size, description);
    }

    private void draw(DocxElement paragraph, String file, PrintSize size, String description) {
        long width = Math.round(size.width() * UNITS_PER_MILLIMETRE);
        long height = Math.round(size.height() * UNITS_PER_MILLIMETRE);
        drawingCount++;
        DocxElement inline = paragraph.add("w:r").add("w:drawing").add("wp:inline");
        inline.add("wp:extent", "cx", width, "cy", height);
        inline.add("wp:docPr", "id", drawingCount, "name", file, "descr", description);
        DocxElement picture =
                inline.add("a:graphic")
                        .add("a:graphicData", "uri", DocxElement.PICTURE)
                        .add("pic:pic");
        DocxElement names = picture.add("pic:nvPicPr");
        names.add("pic:cNvPr", "id", drawingCount, "name", file);
        names.add("pic:cNvPicPr");
        DocxElement fill = picture.add("pic:blipFill");
        fill.add("a:blip", "r:embed", file);
        fill.add("a:stretch").add("a:fillRect");
        DocxElement shape = picture.add("pic:spPr");
        DocxElement frame = shape.add("a:xfrm");
        frame.add("a:off", "x", 0, "y", 0);
        frame.add("a:ext", "cx", width, "cy", height);
        shape.add("a:prstGeom", "prst", "rect");
    }
}
