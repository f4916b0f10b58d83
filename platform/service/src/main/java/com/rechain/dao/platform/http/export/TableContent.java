package com.rechain.dao.platform.http.export;

import java.io.IOException;

/** Writes the rows of an exported table, header first. Must give the same rows each time. */
@FunctionalInterface
public interface TableContent {
    void writeTo(TableWriter table) throws IOException;
}
