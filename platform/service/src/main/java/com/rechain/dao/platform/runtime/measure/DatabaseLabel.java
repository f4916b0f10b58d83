package com.rechain.dao.platform.runtime.measure;

import java.util.Locale;
import java.util.Properties;

/** Whether a connection leads to the primary or to the replica, as a label for metrics. */
enum DatabaseLabel {
    PRIMARY,
    REPLICA;

    /** A connection property that we define. The driver passes it on to its interceptors. */
    private static final String PROPERTY = "daoDatabase";

    static DatabaseLabel of(Properties connection) {
        return REPLICA.label().equals(connection.getProperty(PROPERTY)) ? REPLICA : PRIMARY;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
