package com.rechain.dao.platform.http.export;

import java.io.IOException;

/** The rows of a table, the names of its columns first. Writing it again gives the same rows. */
@FunctionalInterface
public interface TableContent {
    void writeTo(TableWriter table) throws IOException;
}
