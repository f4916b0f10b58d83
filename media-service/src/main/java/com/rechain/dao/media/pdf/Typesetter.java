package com.rechain.dao.media.pdf;

import com.openhtmltopdf.bidi.support.ICUBidiSplitter;
import com.openhtmltopdf.extend.FSStream;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FontStyle;
import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.TextDirection;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import javax.xml.parsers.ParserConfigurationException;

/** Renders a {@link PdfRequest} as a tagged (accessible) PDF with embedded fonts. */
final class Typesetter {
    private static final String FONTS = "/net/sf/jasperreports/fonts/dejavu/";

    static {
        XRLog.setLoggingEnabled(false);
    }

    private Typesetter() {}

    /**
     * @param pictures the document's uploaded pictures as JPEGs, by file key
     */
    static byte[] pdf(PdfRequest request, Map<String, byte[]> pictures)
            throws IOException, ParserConfigurationException {
        ByteArrayOutputStream pdf = new ByteArrayOutputStream();
        withFonts()
                .usePdfUaAccessibility(true)
                .useUnicodeBidiSplitter(new ICUBidiSplitter.ICUBidiSplitterFactory())
                .useUnicodeBidiReorderer(new PdfTextLayer.Shaper())
                .defaultTextDirection(
                        request.runsRightToLeft() ? TextDirection.RTL : TextDirection.LTR)
                .useProtocolsStreamImplementation(
                        address -> new PictureStream(pictures, address), PdfMarkup.PICTURE_SCHEME)
                .withProducer("")
                .withW3cDocument(PdfMarkup.of(request, pictures.keySet(), style()), null)
                .toStream(pdf)
                .run();
        return PdfTextLayer.repair(pdf.toByteArray(), request.runsRightToLeft());
    }

    private record PictureStream(Map<String, byte[]> pictures, String address) implements FSStream {
        @Override
        public InputStream getStream() {
            String key = address.substring(address.indexOf(':') + 1);
            return new ByteArrayInputStream(Objects.requireNonNull(pictures.get(key), key));
        }

        @Override
        public Reader getReader() {
            return Reader.nullReader();
        }
    }

    private static PdfRendererBuilder withFonts() {
        return new PdfRendererBuilder()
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
                .useReplacementText("□");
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
