package com.rechain.dao.backup.storage;

import java.io.IOException;
import java.io.OutputStream;

/**
 * A file that is being written. It becomes visible with {@link #complete}; closing it before that
 * discards it.
 */
public abstract class PendingFile extends OutputStream {

    public abstract void complete() throws IOException;

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public abstract void write(byte[] bytes, int offset, int length) throws IOException;

    @Override
    public abstract void close() throws IOException;
}
