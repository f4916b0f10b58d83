package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrandFolderTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "imprint.md, imprint, ''",
        "imprint.de.md, imprint, de",
        "Imprint.DE.md.txt, imprint, de",
        "privacy-fr.txt, privacy, fr",
        "terms_ar.markdown, terms, ar",
    })
    void aTextIsForAPageAndALanguage(String name, String page, String language) throws IOException {
        write(name, "Text");

        assertThat(read().texts()).containsExactly(new LegalText(page, language, "Text"));
    }

    @ParameterizedTest
    @ValueSource(strings = {".DS_Store", "README.md", "Thumbs.db", "desktop.ini"})
    void whatSystemsAndNotesAddIsIgnored(String name) throws IOException {
        write(name, "Text");
        Files.createDirectory(folder.resolve("..data"));

        assertThat(read().isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "impressum.md",
                "logo.jpg",
                "privacy.pdf",
                "logo-white.svg",
                "imprint.deu.md"
            })
    void aFileThatWouldNotBeShownIsRefused(String name) throws IOException {
        write(name, "Text");

        assertThatThrownBy(this::read)
                .hasMessageStartingWith(name + " in dao.brand.folder")
                .hasMessageContaining("imprint.de.md");
    }

    @Test
    void twoFilesForOnePurposeAreRefused() throws IOException {
        write("imprint.de.md", "One");
        write("imprint.de.txt", "Two");

        assertThatThrownBy(this::read).hasMessageContaining("another file is for the same purpose");
    }

    @Test
    void anEmptyTextIsRefused() throws IOException {
        write("terms.md", " \r\n");

        assertThatThrownBy(this::read)
                .hasMessageContaining("terms.md")
                .hasMessageContaining("it is empty");
    }

    @Test
    void aHugeFileIsRefused() throws IOException {
        write("terms.md", "a".repeat((1 << 20) + 1));

        assertThatThrownBy(this::read).hasMessageContaining("larger than 1 MiB");
    }

    @Test
    void aMissingFolderIsNamed() {
        folder = folder.resolve("gone");

        assertThatThrownBy(this::read)
                .hasMessageStartingWith("dao.brand.folder (DAO_BRAND_FOLDER) cannot be read")
                .hasMessageContaining("gone");
    }

    private void write(String name, String text) throws IOException {
        Files.write(folder.resolve(name), text.getBytes(UTF_8));
    }

    private BrandFolder read() {
        return BrandFolder.read(Optional.of(folder));
    }
}
