package com.rechain.dao.media.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.media.pdf.PdfRequest.Block;
import com.rechain.dao.media.pdf.PdfRequest.Format;
import com.rechain.dao.media.pdf.PdfRequest.Type;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class DocxFileTest {
    private static final String MAIN = "word/document.xml";
    private static final Pattern TAG = Pattern.compile("<[^>]*>");
    private static final String PHOTO = "a".repeat(32) + "-300x400-000000";
    private static final List<List<String>> VOTES =
            List.of(List.of("Option", "Votes"), List.of("For", "12"), List.of("Against"));

    private final Map<String, byte[]> parts = new HashMap<>();

    @Test
    void itHasHeadingsTablesAndItsLanguage() throws Exception {
        pack(
                "de",
                text(Type.SECTION, "Agenda"),
                text(Type.HEADING, "Roof"),
                new Block(Type.TABLE, null, VOTES, null, true, null));

        assertThat(find(MAIN, "//body/p//pStyle/@val")).startsWith("Title", "Heading1", "Heading2");
        assertThat(find(MAIN, "//body/p[pPr/keepNext]")).containsExactly("Roof");
        assertThat(find(MAIN, "//tr[trPr/tblHeader]/tc")).containsExactly("Option", "Votes");
        assertThat(find(MAIN, "//tr[not(trPr/tblHeader)]/tc"))
                .containsExactly("For", "12", "Against", "");
        assertThat(find(MAIN, "//bidi | //rtl | //bidiVisual")).isEmpty();
        assertThat(find("word/styles.xml", "//lang/@val")).containsExactly("de");
        assertThat(find("word/footer.xml", "//t")).startsWith("Minutes");
    }

    @Test
    void markupAndFieldsStayText() throws Exception {
        String typed = "</w:t><w:fldSimple w:instr=\"DATE\"/> &amp; {language} 🌳";

        pack("en", text(Type.PARAGRAPH, typed + "\0\uFFFF\uD800."));

        assertThat(find(MAIN, "//body/p[2]")).containsExactly(typed + "   .");
        assertThat(find(MAIN, "//fldSimple")).isEmpty();
    }

    @Test
    void arabicRunsFromRightToLeftAndALatinTextDoesNot() throws Exception {
        pack(
                "ar",
                text(Type.PARAGRAPH, "نَعَم \u2068Ada\u2069"),
                text(Type.PARAGRAPH, "OK!"),
                new Block(Type.TABLE, null, VOTES, null, null, null));

        assertThat(find(MAIN, "//body/p[pPr/bidi/@val='true']")).contains("نَعَم Ada");
        assertThat(find(MAIN, "//body/p[pPr/bidi/@val='false']")).containsExactly("OK!");
        assertThat(String.join("", find(MAIN, "//r[rPr/rtl]"))).isEqualTo("نَعَم ");
        assertThat(find(MAIN, "//tblPr/bidiVisual | //sectPr/bidi")).hasSize(2);
    }

    @Test
    void everyStyleAndPictureOfEveryBlockIsInTheFile() throws Exception {
        pack(
                "en",
                Stream.of(Type.values())
                        .flatMap(type ->
                                Stream.of(
                                        new Block(type, "Text", VOTES, PHOTO, true, true),
                                        new Block(type, null, null, null, null, null)))
                        .toArray(Block[]::new));

        assertThat(find("word/styles.xml", "//@styleId"))
                .containsAll(find(MAIN, "(//pStyle | //tblStyle)/@val"));
        String related = "word/_rels/document.xml.rels";
        assertThat(find(MAIN, "//blip/@embed")).hasSize(5).isSubsetOf(find(related, "//@Id"));
        assertThat(find(related, "//@Target")).allMatch(part -> parts.containsKey("word/" + part));
        assertThat(parts.keySet()).filteredOn(name -> name.endsWith(".jpeg")).hasSize(1);
        assertThat(find(MAIN, "//tbl[not(tr)] | //tc[not(p)]")).isEmpty();
    }

    private static Block text(Type type, String text) {
        return new Block(type, text, null, null, null, null);
    }

    private void pack(String language, Block... blocks) throws Exception {
        byte[] file =
                DocxFile.of(
                        new PdfRequest("Minutes", language, List.of(blocks), Format.DOCX),
                        Map.of(PHOTO, new byte[] {1}));
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            for (ZipEntry part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
                parts.put(part.getName(), zip.readAllBytes());
            }
        }
    }

    /** The texts of the nodes that a path without prefixes finds. */
    private List<String> find(String part, String path) throws Exception {
        String xml = new String(parts.get(part), StandardCharsets.UTF_8);
        String plain =
                TAG.matcher(xml)
                        .replaceAll(tag ->
                                tag.group()
                                        .replaceAll(
                                                " xmlns(:\\w+)?=\"[^\"]*\"|(?<=[< /])\\w+:", ""));
        NodeList found =
                (NodeList)
                        XPathFactory.newDefaultInstance()
                                .newXPath()
                                .evaluate(
                                        path,
                                        new InputSource(new StringReader(plain)),
                                        XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }
}
