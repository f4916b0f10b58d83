package com.rechain.dao.media.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.rechain.dao.media.pdf.PdfRequest.Block;
import com.rechain.dao.media.pdf.PdfRequest.Type;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.junit.jupiter.api.Test;

class TypesetterTest {
    private static final String ADDRESS = "https://vote.example/p/0199/check";
    private static final String PHOTO = "a".repeat(32) + "-300x400-000000";
    private static final Block[] MINUTES = {
        text(Type.CHAPTER, "A new roof"),
        text(Type.HEADING, "Result"),
        rows(Type.LIST, List.of(List.of("Half must vote."))),
        rows(Type.TABLE, List.of(List.of("Option", "Votes"), List.of("For", "12"))),
        rows(Type.QR_CODE, List.of(List.of(ADDRESS, "Check it"))),
        text(Type.CHAPTER, "A new pier")
    };

    @Test
    void aDocumentIsTaggedAndHasItsFonts() throws Exception {
        try (PDDocument pdf = typeset("de", MINUTES)) {
            assertThat(pdf.getNumberOfPages()).isEqualTo(2);
            assertThat(new PDFTextStripper().getText(pdf)).contains("1/2", "2/2");
            assertThat(pdf.getDocumentCatalog().getLanguage()).isEqualTo("de");
            assertThat(pdf.getDocumentCatalog().getMarkInfo().isMarked()).isTrue();
            assertThat(tags(pdf.getDocumentCatalog().getStructureTreeRoot()))
                    .containsSubsequence(
                            "H1", "H2", "H3", "L", "LI", "Table", "TH", "TD", "Figure", "H2");
            assertThat(pdf.getPage(0).getContents().readAllBytes()).asString().contains("/MCID 0");
            PDResources used = pdf.getPage(0).getResources();
            assertThat(used.getFontNames()).isNotEmpty();
            for (COSName font : used.getFontNames()) {
                assertThat(used.getFont(font).isEmbedded()).as("%s", used.getFont(font)).isTrue();
            }
        }
    }

    @Test
    void theQrCodeHasTheAddress() throws Exception {
        try (PDDocument pdf = typeset("en", MINUTES)) {
            PDResources used = pdf.getPage(0).getResources();
            BufferedImage code =
                    ((PDImageXObject) used.getXObject(used.getXObjectNames().iterator().next()))
                            .getImage();
            int side = code.getWidth();
            var pixels =
                    new RGBLuminanceSource(
                            side, side, code.getRGB(0, 0, side, side, null, 0, side));

            assertThat(
                            new QRCodeReader()
                                    .decode(new BinaryBitmap(new HybridBinarizer(pixels)))
                                    .getText())
                    .isEqualTo(ADDRESS);
        }
    }

    @Test
    void markupStaysTextAndMissingLettersAreMarked() throws Exception {
        try (PDDocument pdf =
                typeset("en", text(Type.PARAGRAPH, "<img src='a.png'/> &amp; Žofie\0Ω 中"))) {
            assertThat(new PDFTextStripper().getText(pdf))
                    .contains("<img src='a.png'/> &amp; Žofie Ω □");
        }
    }

    @Test
    void arabicIsJoinedAndBeginsAtTheRight() throws Exception {
        List<TextPosition> letters = lettersFromTheLeft("ar", "نَعَم 125");

        letters.removeIf(letter ->
                !letter.getUnicode().matches("[125\\p{IsArabic}]") || letter.getY() > 400);

        // From the left: the number, then the last, the middle and the first letter.
        assertThat(String.join("", letters.stream().map(TextPosition::getUnicode).toList()))
                .isEqualTo("125معن");
        // One letter has an initial, a medial and a final glyph.
        assertThat(lettersFromTheLeft("ar", "ععع"))
                .filteredOn(letter -> letter.getUnicode().equals("ع"))
                .map(letter -> letter.getCharacterCodes()[0])
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(letters)
                .filteredOn(letter -> letter.getUnicode().equals("ن"))
                .singleElement()
                .matches(first -> first.getX() > 520);
    }

    @Test
    void arabicTablesBeginAtTheRight() throws Exception {
        try (PDDocument pdf =
                typeset("ar", rows(Type.FACTS, List.of(List.of("first", "second"))))) {
            PDFTextStripper fromTheLeft = new PDFTextStripper();
            fromTheLeft.setSortByPosition(true);

            assertThat(fromTheLeft.getText(pdf)).contains("second first");
        }
    }

    @Test
    void aParagraphInAnotherScriptEndsOnItsOwnSide() throws Exception {
        assertThat(lettersFromTheLeft("ar", "OK!"))
                .map(TextPosition::getUnicode)
                .containsSubsequence("O", "K", "!");
        assertThat(lettersFromTheLeft("en", "نعم!"))
                .map(TextPosition::getUnicode)
                .containsSubsequence("!", "م", "ن");
    }

    @Test
    void arabicRowsAreTaggedInReadingOrderWithTheirText() throws Exception {
        try (PDDocument pdf =
                typeset("ar", rows(Type.FACTS, List.of(List.of("المكان", "القاعة 12"))))) {
            assertThat(elements(pdf.getDocumentCatalog().getStructureTreeRoot()))
                    .map(tag -> tag.getStructureType() + " " + tag.getActualText())
                    .containsSubsequence("TH المكان", "TD القاعة 12");
        }
    }

    @Test
    void arabicIsExtractedAsTypedAlsoWithLigatures() throws Exception {
        String extracted =
                String.join(
                        "",
                        lettersFromTheLeft("de", "الأصوات").reversed().stream()
                                .map(TextPosition::getUnicode)
                                .filter(Xhtml::hasRightToLeft)
                                .toList());

        assertThat(extracted).isEqualTo("الأصوات");
    }

    @Test
    void aCandidateIsOnOnePageWithPhotoAndStatement() throws Exception {
        List<Block> blocks = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            blocks.add(new Block(Type.PROFILE, "Candidate", null, PHOTO, null, null));
            blocks.add(new Block(Type.PARAGRAPH, "word ".repeat(150), null, null, true, null));
            blocks.add(new Block(Type.PARAGRAPH, "Thanks", null, null, true, null));
        }

        try (PDDocument pdf = typeset("en", blocks.toArray(Block[]::new))) {
            PDFTextStripper pages = new PDFTextStripper();
            pages.setPageEnd("\f");
            assertThat(pages.getText(pdf).split("\f"))
                    .hasSizeGreaterThan(1)
                    .allSatisfy(page ->
                            assertThat(page.split("Candidate", -1))
                                    .hasSameSizeAs(page.split("Thanks", -1)));
            assertThat(tags(pdf.getDocumentCatalog().getStructureTreeRoot()))
                    .filteredOn("Figure"::equals)
                    .hasSize(12);
            assertThat(pdf.getPage(0).getResources().getXObjectNames()).isNotEmpty();
        }
    }

    @Test
    void blocksWithoutContentAreTypeset() throws Exception {
        try (PDDocument pdf =
                typeset(
                        "ar",
                        Stream.of(Type.values())
                                .map(type -> new Block(type, null, null, null, true, null))
                                .toArray(Block[]::new))) {
            assertThat(new PDFTextStripper().getText(pdf)).contains("Minutes");
        }
    }

    private static List<TextPosition> lettersFromTheLeft(String language, String paragraph)
            throws Exception {
        List<TextPosition> letters = new ArrayList<>();
        try (PDDocument pdf = typeset(language, text(Type.PARAGRAPH, paragraph))) {
            new PDFTextStripper() {
                @Override
                protected void processTextPosition(TextPosition letter) {
                    letters.add(letter);
                }
            }.getText(pdf);
        }
        letters.sort(Comparator.comparingDouble(TextPosition::getX));
        return letters;
    }

    private static Block text(Type type, String text) {
        return new Block(type, text, null, null, null, null);
    }

    private static Block rows(Type type, List<List<String>> rows) {
        return new Block(type, null, rows, null, null, null);
    }

    private static List<PDStructureElement> elements(PDStructureNode node) {
        List<PDStructureElement> all = new ArrayList<>();
        for (Object child : node.getKids()) {
            if (child instanceof PDStructureElement element) {
                all.add(element);
                all.addAll(elements(element));
            }
        }
        return all;
    }

    private static PDDocument typeset(String language, Block... blocks) throws Exception {
        ByteArrayOutputStream photo = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(300, 400, BufferedImage.TYPE_INT_RGB), "jpeg", photo);
        return Loader.loadPDF(
                Typesetter.pdf(
                        new PdfRequest("Minutes", language, List.of(blocks), null),
                        Map.of(PHOTO, photo.toByteArray())));
    }

    private static List<String> tags(PDStructureNode node) {
        return elements(node).stream().map(PDStructureElement::getStructureType).toList();
    }
}
