package com.rechain.dao.media.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.qrcode.QRCodeReader;
import com.rechain.dao.media.pdf.PdfRequest.Block;
import com.rechain.dao.media.pdf.PdfRequest.Type;
import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
    private static final Block[] MINUTES = {
        text(Type.CHAPTER, "A new roof"),
        text(Type.HEADING, "Result"),
        new Block(Type.LIST, null, List.of(List.of("Half must vote."))),
        new Block(Type.TABLE, null, List.of(List.of("Option", "Votes"), List.of("For", "12"))),
        new Block(Type.QR_CODE, null, List.of(List.of(ADDRESS, "Check it"))),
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
                !letter.getUnicode().matches("[125\\uFE70-\\uFEFF]") || letter.getY() > 400);

        // From the left: the number, then the final, the medial and the initial form.
        assertThat(String.join("", letters.stream().map(TextPosition::getUnicode).toList()))
                .isEqualTo("125\uFEE2\uFECC\uFEE7");
        assertThat(letters)
                .filteredOn(letter -> letter.getUnicode().equals("\uFEE7"))
                .singleElement()
                .matches(first -> first.getX() > 520);
    }

    @Test
    void arabicTablesBeginAtTheRight() throws Exception {
        try (PDDocument pdf =
                typeset("ar", new Block(Type.FACTS, null, List.of(List.of("first", "second"))))) {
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
                .containsSubsequence("!", "\uFEE2", "\uFEE7");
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
        return new Block(type, text, null);
    }

    private static PDDocument typeset(String language, Block... blocks) throws Exception {
        return Loader.loadPDF(Typesetter.pdf(new PdfRequest("Minutes", language, List.of(blocks))));
    }

    private static List<String> tags(PDStructureNode node) {
        List<String> tags = new ArrayList<>();
        for (Object child : node.getKids()) {
            if (child instanceof PDStructureElement element) {
                tags.add(element.getStructureType());
                tags.addAll(tags(element));
            }
        }
        return tags;
    }
}
