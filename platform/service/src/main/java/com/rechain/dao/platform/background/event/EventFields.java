package com.rechain.dao.platform.background.event;

import org.jspecify.annotations.Nullable;

/** Reads the fields of events. */
public final class EventFields {
    private EventFields() {}

    /** The value of a field that the event must have. */
    public static <T> T required(@Nullable T value, String field) {
        if (value == null) {
            throw new PoisonEventException("it has no " + field);
        }
        return value;
    }
}
