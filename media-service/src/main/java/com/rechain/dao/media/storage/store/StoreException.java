package com.rechain.dao.media.storage.store;

import org.jspecify.annotations.Nullable;

/** The storage can't be used now. */
public class StoreException extends RuntimeException {
    private final boolean full;

    /** Appends the cause to the message, because transient failures are logged without it. */
    public StoreException(String message, boolean full, @Nullable Throwable cause) {
        super(cause == null ? message : message + ": " + cause, cause);
        this.full = full;
    }

    /** Whether the storage is full, as opposed to unreachable or denying access. */
    public boolean full() {
        return full;
    }
}
