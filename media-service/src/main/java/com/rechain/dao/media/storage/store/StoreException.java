package com.rechain.dao.media.storage.store;

import org.jspecify.annotations.Nullable;

/** The storage can't be used now. */
public class StoreException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean full;

    /** The message names the cause too, because logs show only the message of passing failures. */
    public StoreException(String message, boolean full, @Nullable Throwable cause) {
        super(cause == null ? message : message + ": " + cause, cause);
        this.full = full;
    }

    /** Whether there is no space left. Otherwise the storage can't be reached, or refuses us. */
    public boolean full() {
        return full;
    }
}
