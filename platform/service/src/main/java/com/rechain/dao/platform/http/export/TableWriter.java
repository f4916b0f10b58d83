package com.rechain.dao.platform.http.export;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes a table row by row. The first row has the names of the columns. */
public interface TableWriter {
    /**
     * Writes a row. Numbers stay numbers if spreadsheets can show all their digits, and instants
     * are dates in UTC. Everything else becomes text, which a spreadsheet never calculates as a
     * formula. Null is an empty cell.
     */
    void row(@Nullable Object... cells) throws IOException;

    /** Completes the file. Does not close the stream that it is written to. */
    void finish() throws IOException;
}
