package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.charset.Charset;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TextFileTest {
    private static final String TEXT = "# Impressum\n\nKöln, تعاونية\n";

    static Stream<Arguments> files() {
        return Stream.of(
                arguments("UTF-8", UTF_8, TEXT),
                arguments("UTF-8 with a mark", UTF_8, "\uFEFF" + TEXT),
                arguments("joined files, each with a mark", UTF_8, "\uFEFF\uFEFF" + TEXT),
                arguments("UTF-16 of Notepad", UTF_16LE, "\uFEFF" + TEXT),
                arguments("UTF-16 in the other order", UTF_16BE, "\uFEFF" + TEXT),
                arguments("UTF-16 without a mark", UTF_16LE, TEXT),
                arguments("line ends of Windows", UTF_8, TEXT.replace("\n", "\r\n")),
                arguments("line ends of old Macs", UTF_8, TEXT.replace('\n', '\r')));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void readsWhatEditorsSave(String name, Charset charset, String saved) {
        assertThat(TextFile.read("imprint.md", saved.getBytes(charset))).isEqualTo(TEXT);
    }

    @Test
    void namesTheLineThatIsNotText() {
        assertThatThrownBy(() ->
                        TextFile.read(
                                "imprint.de.md", TEXT.replaceAll("ت.*", "").getBytes(ISO_8859_1)))
                .hasMessage(
                        "imprint.de.md in dao.brand.folder (DAO_BRAND_FOLDER) cannot be used: line 3 is not text"
                                + " in UTF-8. Save the file as plain text with the encoding UTF-8.");
        assertThatThrownBy(() -> TextFile.read("terms.md", "one\ntwo \0".getBytes(UTF_8)))
                .hasMessageContaining("line 2 is not text");
    }

    @Test
    void readsTheShortestFiles() {
        assertThat(TextFile.read("terms.md", new byte[0])).isEmpty();
        assertThat(TextFile.read("terms.md", new byte[] {'a'})).isEqualTo("a");
    }
}
