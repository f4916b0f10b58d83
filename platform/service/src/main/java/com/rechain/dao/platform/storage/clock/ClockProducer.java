package com.rechain.dao.platform.storage.clock;

import com.rechain.dao.platform.time.DatabaseClock;
import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Provides the {@link Clock} that all code uses. Tests can replace it. */
@Singleton
public class ClockProducer {
    private final DatabaseClock databaseClock = new DatabaseClock();

    /** Not provided as a {@link Clock}: if a test brings its own, there would be two. */
    @Produces
    @Singleton
    @Typed(DatabaseClock.class)
    public DatabaseClock databaseClock() {
        return databaseClock;
    }

    @Produces
    @Singleton
    @DefaultBean
    public Clock clock() {
        return databaseClock;
    }
}
