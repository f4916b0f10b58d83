package com.rechain.dao.platform.http.export;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The file formats of exported tables. */
public enum TableFormat {
    /** UTF-8 with a byte order mark, because Excel reads it with another encoding otherwise. */
    CSV("csv", "text/csv; charset=utf-8"),
    XLSX("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");

    private final String extension;
    private final String mediaType;

    TableFormat(String extension, String mediaType) {
        this.extension = extension;
        this.mediaType = mediaType;
    }

    /**
     * The format that the query parameter {@code format} names; CSV if it is missing.
     *
     * @throws ProblemException {@code malformed-request} if there is no such format
     */
    public static TableFormat of(@Nullable String name) {
        if (name == null) {
            return CSV;
        }
        for (TableFormat format : values()) {
            if (format.extension.equals(name)) {
                return format;
            }
        }
        throw new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("`format`: there is no such format. Send csv or xlsx.")
                        .because("format", "known-format", "Send csv or xlsx."));
    }

    String extension() {
        return extension;
    }

    public String mediaType() {
        return mediaType;
    }

    public String fileName(String name) {
        return name + "." + extension;
    }

    /** A writer for a new file of this format. It writes the beginning of the file at once. */
    public TableWriter open(OutputStream output) throws IOException {
        return switch (this) {
            case CSV -> new CsvWriter(output);
            case XLSX -> new XlsxWriter(output);
        };
    }
}
