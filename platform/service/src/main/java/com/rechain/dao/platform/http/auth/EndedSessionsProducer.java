package com.rechain.dao.platform.http.auth;

import com.rechain.dao.platform.runtime.InternalConfig;
import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.security.session.EndedSessionsClient;
import com.rechain.dao.platform.security.session.EndedSessionsSource;
import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.net.URI;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Provides the sessions that have ended, as user-service reports them. In user-service itself,
 * another bean reads them from the database.
 */
@Singleton
public class EndedSessionsProducer {
    @Produces
    @Singleton
    @DefaultBean
    EndedSessionsSource source(
            @ConfigProperty(name = "dao.user-service.url") URI userService,
            InternalConfig internal) {
        return new EndedSessionsClient(() -> userService, internal.secret().orElse(""), true);
    }

    @Produces
    @Singleton
    EndedSessions sessions(EndedSessionsSource source) {
        return new EndedSessions(source);
    }

    void start(@Observes StartupEvent event, EndedSessions sessions) {
        sessions.start();
    }

    void close(@Disposes EndedSessions sessions) {
        sessions.close();
    }
}
