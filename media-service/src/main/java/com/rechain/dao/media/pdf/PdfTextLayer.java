package com.rechain.dao.media.pdf;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;

import com.openhtmltopdf.bidi.support.ICUBidiReorderer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.apache.fontbox.cmap.CMap;
import org.apache.fontbox.cmap.CMapParser;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.cos.COSStream;
import org.apache.pdfbox.io.RandomAccessRead;
import org.apache.pdfbox.pdfparser.PDFStreamParser;
import org.apache.pdfbox.pdfwriter.ContentStreamWriter;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;

/**
 * Makes the text of a PDF readable for screen readers and for search. The typesetter tags cells
 * from left to right in every language, and writes Arabic and ligatures such as "fi" in
 * presentation forms, which no search for a word matches.
 */
final class PdfTextLayer {
    /**
     * An invisible zero-width glyph that is extracted as lam. Viewers reverse the letters of a
     * line, including the two in the lam-alef ligature. So the ligature is extracted as alef only,
     * and this glyph is put before it.
     */
    static final String HIDDEN_LAM = "\uFE00";

    private static final Pattern LAM_ALEF = Pattern.compile("[\\uFEF5-\\uFEFC]");
    private static final Pattern PRESENTATION_FORM =
            Pattern.compile("[\\uFB00-\\uFDFF\\uFE70-\\uFEFC]");
    private static final int MAX_ENTRIES_PER_SECTION = 100;
    private static final String CMAP =
            """
            /CIDInit /ProcSet findresource begin 12 dict begin begincmap
            /CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def
            /CMapName /Adobe-Identity-UCS def /CMapType 2 def
            1 begincodespacerange <0000> <FFFF> endcodespacerange
            %s
            endcmap CMapName currentdict /CMap defineresource pop end end
            """;

    private PdfTextLayer() {}

    /** Joins Arabic letters, and adds {@link #HIDDEN_LAM}. */
    static final class Shaper extends ICUBidiReorderer {
        @Override
        public String shapeText(String text) {
            return LAM_ALEF.matcher(super.shapeText(text)).replaceAll(HIDDEN_LAM + "$0");
        }
    }

    /** Repairs a saved PDF. Fonts get their ToUnicode tables only when they are saved. */
    static byte[] repair(byte[] file, boolean hasMirroredTables) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(file)) {
            repairTags(pdf.getDocumentCatalog().getStructureTreeRoot(), hasMirroredTables);
            for (PDPage page : pdf.getPages()) {
                inlineTagNumbers(pdf, page);
            }
            for (COSStream table : toUnicodeTables(pdf)) {
                rewrite(table);
            }
            ByteArrayOutputStream repaired = new ByteArrayOutputStream();
            pdf.save(repaired);
            return repaired.toByteArray();
        }
    }

    private static void repairTags(PDStructureNode parent, boolean hasMirroredTables) {
        for (Object child : parent.getKids()) {
            if (child instanceof PDStructureElement tag) {
                if (hasMirroredTables && tag.getStructureType().equals("TR")) {
                    tag.setKids(tag.getKids().reversed());
                }
                if (!tag.getStructureType().equals("Figure")) {
                    tag.setActualText(tag.getAlternateDescription());
                    tag.getCOSObject().removeItem(COSName.ALT);
                }
                repairTags(tag, hasMirroredTables);
            }
        }
    }

    /** Poppler finds a tag's text only if the MCID is inline, not in the page's resources. */
    private static void inlineTagNumbers(PDDocument pdf, PDPage page) throws IOException {
        List<Object> tokens = new PDFStreamParser(page).parse();
        for (int i = 1; i < tokens.size(); i++) {
            if (tokens.get(i) instanceof Operator operator
                    && operator.getName().equals("BDC")
                    && tokens.get(i - 1) instanceof COSName name) {
                COSDictionary properties = page.getResources().getProperties(name).getCOSObject();
                if (properties.containsKey(COSName.MCID)) {
                    tokens.set(i - 1, properties);
                }
            }
        }
        PDStream content = new PDStream(pdf);
        try (OutputStream out = content.createOutputStream(COSName.FLATE_DECODE)) {
            new ContentStreamWriter(out).writeTokens(tokens);
        }
        page.setContents(content);
    }

    private static Set<COSStream> toUnicodeTables(PDDocument pdf) throws IOException {
        Set<COSStream> tables = new HashSet<>();
        for (PDPage page : pdf.getPages()) {
            for (COSName font : page.getResources().getFontNames()) {
                COSStream table =
                        page.getResources()
                                .getFont(font)
                                .getCOSObject()
                                .getCOSStream(COSName.TO_UNICODE);
                if (table != null) {
                    tables.add(table);
                }
            }
        }
        return tables;
    }

    private static void rewrite(COSStream table) throws IOException {
        List<String> sections =
                entries(table).stream()
                        .gather(Gatherers.windowFixed(MAX_ENTRIES_PER_SECTION))
                        .map(some ->
                                some.size()
                                        + " beginbfchar\n"
                                        + String.join("\n", some)
                                        + "\nendbfchar")
                        .toList();
        try (OutputStream out = table.createOutputStream(COSName.FLATE_DECODE)) {
            out.write(CMAP.formatted(String.join("\n", sections)).getBytes(US_ASCII));
        }
    }

    private static List<String> entries(COSStream table) throws IOException {
        List<String> entries = new ArrayList<>();
        try (RandomAccessRead in = table.createView()) {
            CMap glyphs = new CMapParser().parse(in);
            for (int code = 0; code <= 0xFFFF; code++) {
                String glyph = glyphs.toUnicode(code, 2);
                if (glyph != null) {
                    entries.add(
                            "<%04X> <%s>"
                                    .formatted(
                                            code,
                                            HexFormat.of()
                                                    .formatHex(
                                                            letterOf(glyph).getBytes(UTF_16BE))));
                }
            }
        }
        return entries;
    }

    private static String letterOf(String glyph) {
        if (!PRESENTATION_FORM.matcher(glyph).matches()) {
            return glyph.replace(HIDDEN_LAM, "ل");
        }
        String letters = Normalizer.normalize(glyph, Normalizer.Form.NFKC);
        return LAM_ALEF.matcher(glyph).matches() ? letters.substring(1) : letters;
    }
}
