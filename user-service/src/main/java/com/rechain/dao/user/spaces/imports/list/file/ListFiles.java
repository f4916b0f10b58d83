package com.rechain.dao.user.spaces.imports.list.file;

import com.rechain.dao.user.spaces.imports.list.file.text.TextListReader;
import com.rechain.dao.user.spaces.imports.list.file.workbook.WorkbookListReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a file. Detects the format from the content, not the name or media type. */
public final class ListFiles {
    private ListFiles() {}

    /**
     * The rows of {@code file}.
     *
     * @param charset the encoding of a text, if it is known
     * @param sheet the name of the sheet of a workbook, if it is known
     * @throws ProblemException if the file cannot be read, or is too large
     */
    public static ListFile read(byte[] file, @Nullable Charset charset, @Nullable String sheet)
            throws IOException {
        if (isArchive(file)) {
            return WorkbookListReader.read(file, sheet);
        }
        // Reject pre-2007 and password-protected Excel files, PDF, PNG, JPEG and RTF.
        if (startsWith(file, 0xD0, 0xCF, 0x11, 0xE0)
                || startsWith(file, '%', 'P', 'D', 'F')
                || startsWith(file, 0x89, 'P', 'N', 'G')
                || startsWith(file, 0xFF, 0xD8, 0xFF)
                || startsWith(file, '{', '\\', 'r', 't', 'f')) {
            throw ListFileErrors.damaged();
        }
        return TextListReader.read(file, charset);
    }

    /** Whether the file is a ZIP archive, as workbooks are. */
    public static boolean isArchive(byte[] file) {
        return startsWith(file, 'P', 'K', 3, 4);
    }

    public static boolean startsWith(byte[] file, int... bytes) {
        return file.length >= bytes.length
                && IntStream.range(0, bytes.length).allMatch(i -> (file[i] & 0xFF) == bytes[i]);
    }
}
