package com.rechain.dao.user.spaces.imports.list.file.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.dataformat.csv.CsvMapper;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import com.rechain.dao.user.spaces.imports.list.file.ListFileErrors;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.io.IOException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the rows of CSV (RFC 4180). */
final class CsvTable {
    private static final ObjectReader ROWS =
            new CsvMapper()
                    .readerFor(String[].class)
                    .with(CsvParser.Feature.WRAP_AS_ARRAY)
                    .with(CsvParser.Feature.TRIM_SPACES);

    private static final Pattern LINE_BREAK = Pattern.compile("\r\n|\r|\n");

    private CsvTable() {}

    static List<Row> read(CsvText csv) throws IOException {
        RowCollector rows = new RowCollector();
        int line = csv.firstLine();
        if (csv.separator() == CsvText.BLANK || csv.separator() == CsvText.GAP) {
            for (Iterator<String> lines = csv.rows().lines().iterator(); lines.hasNext(); ) {
                rows.add(line++, CsvText.split(lines.next(), csv.separator()));
            }
            return rows.rows();
        }
        CsvSchema schema = CsvSchema.emptySchema().withColumnSeparator(csv.separator());
        try (MappingIterator<String[]> lines = ROWS.with(schema).readValues(csv.rows())) {
            while (lines.hasNextValue()) {
                String[] texts = lines.nextValue();
                rows.add(line, Arrays.asList(texts));
                line += 1 + (int) LINE_BREAK.matcher(String.join(" ", texts)).results().count();
            }
        } catch (JsonProcessingException _) {
            throw ListFileErrors.unreadable(
                    "quotes",
                    ("The quotes do not match, in line %d or after. A cell that begins with a quote ends"
                                    + " with one; a quote within it is written twice.")
                            .formatted(line));
        }
        return rows.rows();
    }
}
