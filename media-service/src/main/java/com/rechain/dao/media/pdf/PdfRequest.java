package com.rechain.dao.media.pdf;

import com.rechain.dao.platform.file.FileKey;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A document to typeset. All its texts are plain text. */
@Schema(name = "PdfDocument")
public record PdfRequest(
        @Schema(examples = "Minutes", description = "Also at the foot of each page")
                @NotBlank
                @Size(max = 300)
                String title,
        @Schema(examples = "en", description = "A language tag. Arabic runs from right to left")
                @NotNull
                @Pattern(regexp = "[a-z]{2,3}(-[A-Za-z0-9]{1,8}){0,4}")
                String language,
        @NotNull @Size(min = 1) List<@NotNull @Valid Block> blocks,
        @Schema(required = false, description = "PDF by default. DOCX is for a word processor")
                @Nullable Format format) {

    /** The type of the file. */
    @Schema(name = "DocumentFormat")
    public enum Format {
        PDF,
        DOCX
    }

    /** The kind of a block. */
    @Schema(name = "PdfBlockType")
    public enum Type {
        CHAPTER,
        HEADING,
        PARAGRAPH,
        EMPHASIS,
        LIST,
        FACTS,
        HASHES,
        TABLE,
        QR_CODE,
        SIGNATURES,
        SECTION,
        SUBHEADING,
        PICTURE,
        PROFILE
    }

    /** A part of a document. */
    @Schema(
            name = "PdfBlock",
            description =
                    "CHAPTER (a new page), SECTION (a chapter without a new page), HEADING, SUBHEADING, PARAGRAPH and EMPHASIS have a text."
                            + " PICTURE has a picture and a text that describes it. PROFILE has a name as its text, and may have a picture, which stands"
                            + " beside the blocks that are kept with it. The others have rows: LIST an item in each, FACTS and HASHES"
                            + " a name and a value, TABLE its head first, QR_CODE an address and its caption, SIGNATURES what stands below each line.")
    public record Block(
            @NotNull Type type,
            @Schema(required = false) @Size(max = 2_000) @Nullable String text,
            @Schema(required = false)
                    @Nullable
                            List<
                                    @NotNull @Size(min = 1, max = 13) List<
                                            @NotNull @Size(max = 1_000) String>>
                            rows,
            @Schema(
                            required = false,
                            description =
                                    "The key of an uploaded picture. It is left out if the caller may not read it")
                    @Pattern(regexp = FileKey.PATTERN)
                    @Nullable String picture,
            @Schema(
                            required = false,
                            description =
                                    "No page break within or between this block and the one before, if they fit on a page")
                    @Nullable Boolean keepWithPrevious,
            @Schema(required = false, description = "Small print, as in an annex")
                    @Nullable Boolean small) {

        boolean isSmall() {
            return Boolean.TRUE.equals(small);
        }

        boolean staysWithPrevious() {
            return Boolean.TRUE.equals(keepWithPrevious);
        }

        List<List<String>> rowsOrNone() {
            return rows == null ? List.of() : rows;
        }

        String textOrNone() {
            return text == null ? "" : text;
        }
    }

    /** The text of each block, and of each cell. */
    Stream<String> texts() {
        return blocks.stream()
                .flatMap(block ->
                        Stream.concat(
                                Stream.of(block.textOrNone()),
                                block.rowsOrNone().stream().flatMap(List::stream)));
    }

    List<String> pictures() {
        return blocks.stream().flatMap(block -> Stream.ofNullable(block.picture())).toList();
    }

    boolean isDocx() {
        return format == Format.DOCX;
    }

    boolean runsRightToLeft() {
        return language.matches("(ar|fa|he|ur)(-.*)?");
    }

    long qrCodes() {
        return blocks.stream()
                .filter(block -> block.type() == Type.QR_CODE)
                .mapToLong(block -> block.rowsOrNone().size())
                .sum();
    }
}
