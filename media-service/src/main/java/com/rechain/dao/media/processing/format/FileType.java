package com.rechain.dao.media.processing.format;

import static com.rechain.dao.media.processing.format.structure.FileBytes.ascii;
import static com.rechain.dao.media.processing.format.structure.FileBytes.isAt;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The kinds of files that people can upload. */
public enum FileType {
    JPEG("image/jpeg", "jpg", "jpeg", "jpe", "jfif", "pjpeg", "pjp"),
    PNG("image/png", "png", "apng"),
    WEBP("image/webp", "webp"),
    PDF("application/pdf", "pdf"),
    DOCX("application/vnd.openxmlformats-officedocument.wordprocessingml.document", "docx"),
    DOTX("application/vnd.openxmlformats-officedocument.wordprocessingml.template", "dotx"),
    XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx"),
    XLTX("application/vnd.openxmlformats-officedocument.spreadsheetml.template", "xltx"),
    PPTX("application/vnd.openxmlformats-officedocument.presentationml.presentation", "pptx"),
    PPSX("application/vnd.openxmlformats-officedocument.presentationml.slideshow", "ppsx"),
    POTX("application/vnd.openxmlformats-officedocument.presentationml.template", "potx"),
    DOC("application/msword", "doc"),
    XLS("application/vnd.ms-excel", "xls"),
    PPT("application/vnd.ms-powerpoint", "ppt"),
    ODT("application/vnd.oasis.opendocument.text", "odt"),
    OTT("application/vnd.oasis.opendocument.text-template", "ott"),
    ODS("application/vnd.oasis.opendocument.spreadsheet", "ods"),
    OTS("application/vnd.oasis.opendocument.spreadsheet-template", "ots"),
    ODP("application/vnd.oasis.opendocument.presentation", "odp"),
    OTP("application/vnd.oasis.opendocument.presentation-template", "otp"),
    ODG("application/vnd.oasis.opendocument.graphics", "odg"),
    TXT("text/plain", "txt"),
    CSV("text/csv", "csv"),
    TSV("text/tab-separated-values", "tsv"),
    MD("text/markdown", "md");

    /** The number of leading bytes that {@link #of} needs. */
    public static final int FIRST_BYTES = 16;

    private static final byte[] PNG_SIGNATURE = {
        (byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'
    };

    private final String contentType;
    private final List<String> extensions;

    FileType(String contentType, String... extensions) {
        this.contentType = contentType;
        this.extensions = List.of(extensions);
    }

    /** Detects a picture or a PDF by its first bytes; empty for all other files. */
    public static Optional<FileType> of(byte[] first) {
        ByteBuffer start = ByteBuffer.wrap(first);
        if (isAt(start, 0, new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff})) {
            return Optional.of(JPEG);
        }
        if (isAt(start, 0, PNG_SIGNATURE)) {
            return Optional.of(PNG);
        }
        if (isAt(start, 0, ascii("RIFF")) && isAt(start, 8, ascii("WEBPVP8"))) {
            return Optional.of(WEBP);
        }
        return isAt(start, 0, ascii("%PDF-")) ? Optional.of(PDF) : Optional.empty();
    }

    /** The type for a file name's extension. Stored files always have a known one. */
    public static Optional<FileType> ofName(String name) {
        String extension = name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(type -> type.extensions.contains(extension))
                .findFirst();
    }

    static Optional<FileType> ofContentType(String contentType) {
        return Arrays.stream(values())
                .filter(type -> type.contentType.equals(contentType))
                .findFirst();
    }

    public boolean isPicture() {
        return contentType.startsWith("image/");
    }

    boolean isText() {
        return contentType.startsWith("text/");
    }

    boolean isOffice() {
        return !isPicture() && !isText() && this != PDF;
    }

    public String contentType() {
        return contentType;
    }

    /** The usual extension of this type, without the dot. */
    public String extension() {
        return extensions.getFirst();
    }

    /** All extensions of this type, in lower case. */
    List<String> extensions() {
        return extensions;
    }
}
