package com.rechain.dao.platform.storage.replica.freshness;

/**
 * The time of a caller's last write.
 *
 * @param micros the primary's time after the commit; 0 if there was no recent write
 * @param certain false if a write through another instance may be missing
 */
record LastWrite(long micros, boolean certain) {
    static final LastWrite NONE = new LastWrite(0, true);
    static final LastWrite UNKNOWN = new LastWrite(0, false);

    static LastWrite at(long micros) {
        return new LastWrite(micros, true);
    }

    LastWrite orLater(long other) {
        return new LastWrite(Math.max(micros, other), certain);
    }
}
