package com.rechain.dao.media.pdf;

import com.openhtmltopdf.bidi.support.ICUBidiReorderer;
import com.openhtmltopdf.bidi.support.ICUBidiSplitter;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FontStyle;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.TextDirection;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import javax.xml.parsers.ParserConfigurationException;

/** Makes a tagged PDF with embedded fonts. */
final class Typesetter {
    private static final String FONTS = "/net/sf/jasperreports/fonts/dejavu/";

    static {
        XRLog.setLoggingEnabled(false);
    }

    private Typesetter() {}

    static byte[] pdf(PdfRequest request) throws IOException, ParserConfigurationException {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        new PdfRendererBuilder()
                .usePdfUaAccessibility(true)
                .useUnicodeBidiSplitter(new ICUBidiSplitter.ICUBidiSplitterFactory())
                .useUnicodeBidiReorderer(new ICUBidiReorderer())
                .defaultTextDirection(
                        PdfMarkup.isRightToLeft(request) ? TextDirection.RTL : TextDirection.LTR)
                .useFont(
                        () -> resource(FONTS + "DejaVuSans.ttf"),
                        "text",
                        400,
                        FontStyle.NORMAL,
                        true)
                .useFont(
                        () -> resource(FONTS + "DejaVuSans-Bold.ttf"),
                        "text",
                        700,
                        FontStyle.NORMAL,
                        true)
                .useFont(
                        () -> resource(FONTS + "DejaVuSansMono.ttf"),
                        "code",
                        400,
                        FontStyle.NORMAL,
                        true)
                .useReplacementText("□")
                .withProducer("")
                .withW3cDocument(PdfMarkup.of(request, style()), null)
                .toStream(pdf)
                .run();
        return pdf.toByteArray();
    }

    private static String style() throws IOException {
        try (InputStream css = resource("pages.css")) {
            return new String(css.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(Typesetter.class.getResourceAsStream(name), name);
    }
}
