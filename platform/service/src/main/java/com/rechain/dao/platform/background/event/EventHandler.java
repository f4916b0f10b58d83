package com.rechain.dao.platform.background.event;

import java.util.Set;

/** Applies events of certain types. The effect commits together with the inbox row of the event. */
public interface EventHandler {
    /** The event types that this handler applies, with their major version. */
    Set<String> types();

    /**
     * Applies an event that needs no transaction: its effect is at most one statement, which can be
     * repeated. It is not recorded in the inbox.
     *
     * @return false, without any effect, if the event needs {@link #handle}
     */
    default boolean handleWithoutTransaction(Event event) {
        return false;
    }

    /**
     * Applies {@code event} in the current transaction.
     *
     * @throws PoisonEventException if its payload can never be applied
     */
    void handle(Event event);
}
