package com.rechain.dao.user.spaces.imports.list.file.text;

import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects the format of a text file, and reads it. */
public final class TextListReader {
    private static final Pattern MARKUP =
            Pattern.compile(
                    "(?i)\\s*(<(\\?xml|!doctype|!--|html|head|meta|style|body|div|table|workbook)[\\s>]|MIME-Version:)");

    private TextListReader() {}

    /** {@code charset} is null if the encoding is not known. */
    public static ListFile read(byte[] file, @Nullable Charset charset) throws IOException {
        DecodedText text = DecodedText.of(file, charset);
        if (MARKUP.matcher(text.text()).lookingAt()) {
            throw ListFileErrors.unreadable(
                    "format",
                    "The file is a web page or XML, even if its name ends in .xls. Open it in a"
                            + " spreadsheet program, save it as XLSX, and send that file.");
        }
        if (VCards.areIn(text.text())) {
            return of(ListFormat.VCARD, VCards.read(text.text()), '\0', text);
        }
        Optional<List<Row>> addresses = PastedAddresses.read(text.text());
        if (addresses.isPresent()) {
            return of(ListFormat.ADDRESSES, addresses.get(), '\0', text);
        }
        CsvText csv = CsvText.of(text.text());
        return of(ListFormat.CSV, CsvTable.read(csv), csv.separator(), text);
    }

    private static ListFile of(
            ListFormat format, List<Row> rows, char separator, DecodedText text) {
        List<String> none = List.of();
        return new ListFile(
                format, rows, separator, none, none, text.isGuessed(), new BitSet(), "", null);
    }
}
