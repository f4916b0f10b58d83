package com.rechain.dao.media.storage.file;

/** Whether a file can be read. */
public enum FileState {
    AVAILABLE,
    /**
     * A moderator has hidden the comment that shows the file. It stays readable if it is also its
     * space's logo or cover.
     */
    WITHHELD,
    /** A moderator has removed the file permanently. Its content is deleted. */
    REMOVED
}
