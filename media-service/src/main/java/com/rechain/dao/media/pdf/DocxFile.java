package com.rechain.dao.media.pdf;

import com.rechain.dao.media.pdf.PdfRequest.Block;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;

/** Packs a document as a DOCX file (ECMA-376), which a word processor can edit. */
final class DocxFile {
    /** The parts that the main part refers to, each named after its relationship type. */
    private static final List<String> PARTS = List.of("styles", "numbering", "settings", "footer");

    private final PdfRequest request;
    private final ZipOutputStream zip;
    private final DocxPictures pictures = new DocxPictures();

    private DocxFile(PdfRequest request, ZipOutputStream zip) {
        this.request = request;
        this.zip = zip;
    }

    /**
     * @param uploads the document's uploaded pictures as JPEGs, by file key
     */
    static byte[] of(PdfRequest request, Map<String, byte[]> uploads)
            throws IOException, ParserConfigurationException, TransformerException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            new DocxFile(request, zip).write(uploads);
        }
        return file.toByteArray();
    }

    private void write(Map<String, byte[]> uploads)
            throws IOException, ParserConfigurationException, TransformerException {
        copy("[Content_Types].xml", "content-types.xml");
        copy("_rels/.rels", "package-parts.xml");
        copy("word/styles.xml", "styles.xml");
        copy("word/numbering.xml", "numbering.xml");
        copy("word/settings.xml", "settings.xml");
        put("docProps/core.xml", properties());
        put("word/footer.xml", footer());
        put("word/document.xml", document(uploads));
        put("word/_rels/document.xml.rels", relationships());
        for (Map.Entry<String, byte[]> picture : pictures.files().entrySet()) {
            zip.putNextEntry(new ZipEntry("word/media/" + picture.getKey()));
            zip.write(picture.getValue());
        }
    }

    private DocxElement document(Map<String, byte[]> uploads) throws ParserConfigurationException {
        DocxElement document = DocxElement.root("w:document");
        DocxElement body = document.add("w:body");
        addTitle(body, "Title");
        List<Block> blocks = request.blocks();
        for (int i = 0; i < blocks.size(); i++) {
            boolean keepsWithNext = i + 1 < blocks.size() && blocks.get(i + 1).staysWithPrevious();
            new DocxBlock(body, blocks.get(i), request.runsRightToLeft(), keepsWithNext)
                    .write(uploads, pictures);
        }
        // A4 with its margins, in twentieths of a point.
        DocxElement pages = body.add("w:sectPr");
        pages.add("w:footerReference", "w:type", "default", "r:id", "footer");
        pages.add("w:pgSz", "w:w", 11_906, "w:h", 16_838);
        pages.add(
                "w:pgMar",
                "w:top",
                1_021,
                "w:right",
                1_134,
                "w:bottom",
                1_361,
                "w:left",
                1_134,
                "w:header",
                567,
                "w:footer",
                567,
                "w:gutter",
                0);
        pages.addIf(request.runsRightToLeft(), "w:bidi");
        return document;
    }

    private DocxElement footer() throws ParserConfigurationException {
        DocxElement footer = DocxElement.root("w:ftr");
        DocxElement line = addTitle(footer, "Footer");
        line.add("w:r").add("w:tab");
        line.add("w:fldSimple", "w:instr", "PAGE").addRuns("1", false, false);
        line.addRuns("/", false, false);
        line.add("w:fldSimple", "w:instr", "NUMPAGES").addRuns("1", false, false);
        return footer;
    }

    private DocxElement addTitle(DocxElement parent, String style) {
        DocxElement paragraph = parent.add("w:p");
        DocxElement properties = paragraph.add("w:pPr");
        properties.add("w:pStyle", "w:val", style);
        properties.addIf(request.runsRightToLeft(), "w:bidi");
        paragraph.addRuns(request.title(), request.runsRightToLeft(), false);
        return paragraph;
    }

    private DocxElement properties() throws ParserConfigurationException {
        DocxElement properties = DocxElement.root("cp:coreProperties");
        properties.add("dc:title").setText(request.title());
        properties.add("dc:language").setText(request.language());
        return properties;
    }

    private DocxElement relationships() throws ParserConfigurationException {
        DocxElement all = DocxElement.root("Relationships");
        PARTS.forEach(part -> relate(all, part, part, part + ".xml"));
        pictures.files().keySet().forEach(file -> relate(all, file, "image", "media/" + file));
        return all;
    }

    private static void relate(DocxElement all, String id, String type, String target) {
        all.add(
                "Relationship",
                "Id",
                id,
                "Type",
                DocxElement.RELATIONSHIPS + "/" + type,
                "Target",
                target);
    }

    private void put(String name, DocxElement part) throws IOException, TransformerException {
        zip.putNextEntry(new ZipEntry(name));
        part.write(zip);
    }

    /** Copies a template and fills in the language tag, which needs no escaping. */
    private void copy(String name, String resource) throws IOException {
        try (InputStream content =
                Objects.requireNonNull(
                        DocxFile.class.getResourceAsStream("docx/" + resource), resource)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(
                    new String(content.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("{language}", request.language())
                            .getBytes(StandardCharsets.UTF_8));
        }
    }
}
