package com.rechain.dao.media.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;

class PdfMarkupTest {
    @ParameterizedTest
    @CsvSource({"ar, EMPHASIS, rtl", "ar, PARAGRAPH, ltr", "en, EMPHASIS, ltr"})
    void latinNamesDoNotTurnAnArabicHeadline(
            String language, PdfRequest.Type type, String direction) throws Exception {
        PdfRequest.Block block =
                new PdfRequest.Block(type, "تم انتخاب Xenia وYusuf", null, null, null, null);

        Element line =
                (Element)
                        PdfMarkup.of(
                                        new PdfRequest("Minutes", language, List.of(block), null),
                                        Set.of(),
                                        "")
                                .getElementsByTagName("p")
                                .item(0);

        assertThat(line.getAttribute("dir")).isEqualTo(direction);
    }
}
