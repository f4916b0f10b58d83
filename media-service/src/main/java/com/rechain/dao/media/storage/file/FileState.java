package com.rechain.dao.media.storage.file;

/** Whether a file can be read. */
public enum FileState {
    AVAILABLE,
    /**
     * A moderator has hidden the comment that shows it. As the logo or cover of its space, it can
     * be read nevertheless.
     */
    WITHHELD,
    /** A moderator has removed it for good. Its content is deleted. */
    REMOVED
}
