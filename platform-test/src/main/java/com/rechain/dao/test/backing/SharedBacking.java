package com.rechain.dao.test.backing;

import com.rechain.dao.devstack.backing.BackingServices;
import org.jspecify.annotations.Nullable;

/**
 * The backing services of this JVM. They are started on first use and end with the JVM. Quarkus
 * loads test code in several class loaders, each with its own static fields. So a system property
 * describes the running servers, and every class loader can attach to them.
 */
public final class SharedBacking {
    private static final String RUNNING = "dao.test.backing.running";
    private static @Nullable BackingServices instance;
    private static @Nullable RuntimeException failure;

    private SharedBacking() {}

    /** The running services, of the kind that {@code -Ddao.backing} selects. */
    public static synchronized BackingServices get() {
        if (failure != null) {
            // Fail fast instead of trying to start them again for every test.
            throw new IllegalStateException("The backing services did not start", failure);
        }
        if (instance == null) {
            instance = startOrAttach();
        }
        return instance;
    }

    private static BackingServices startOrAttach() {
        BackingKind kind = BackingKind.chosen();
        String running = System.getProperty(RUNNING);
        if (running != null) {
            return kind.attach(running);
        }
        try {
            return kind.start(description -> System.setProperty(RUNNING, description));
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }
}
