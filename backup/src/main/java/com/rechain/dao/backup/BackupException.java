package com.rechain.dao.backup;

/** A failure that is reported to the user as one sentence, without a stack trace. */
public final class BackupException extends RuntimeException {
    static final String SERVER_FAILED = "A server or a disk has failed: ";

    public BackupException(String sentence) {
        super(sentence);
    }

    public BackupException(String sentence, Throwable cause) {
        super(sentence, cause);
    }
}
