package com.rechain.dao.gateway.admission.auth;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.validator.constraints.time.DurationMin;

/** How the gateway checks access tokens. */
@ConfigMapping(prefix = "dao.gateway.auth")
public interface AuthConfig {
    /** How many verified tokens are cached, so that each signature is checked only once. */
    @WithDefault("20000")
    @Min(0)
    int rememberedTokens();

    /** How many users with a valid token are counted at most. */
    @WithDefault("200000")
    @Min(0)
    int countedPeople();

    /**
     * The secret for the list of ended sessions in user-service. Without it only the services
     * refuse tokens of ended sessions.
     */
    Optional<String> internalSecret();

    /** How often the published keys are fetched again. */
    @WithDefault("PT30S")
    @DurationMin(millis = 10)
    Duration refreshEvery();

    /** How often the keys are requested until the first ones are loaded. */
    @WithDefault("PT0.5S")
    @DurationMin(millis = 10)
    Duration firstLoadEvery();

    /** The shortest time between two fetches that are caused by unknown key ids. */
    @WithDefault("PT5S")
    @DurationMin(millis = 10)
    Duration unknownKeyPause();
}
