package com.rechain.dao.gateway.content.site;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.Optional;

/** The account for New Relic's browser agent. The web app runs it only if this is set. */
@ConfigMapping(prefix = "dao.gateway.new-relic")
public interface NewRelicConfig {
    /** The id of the browser application at New Relic. Without it, the web app runs no agent. */
    Optional<String> applicationId();

    /** The licence key of the browser application. Browsers get it, so it is no secret. */
    Optional<String> licenseKey();

    /** The host that the agent sends to. */
    @WithDefault("bam.nr-data.net")
    String beacon();

    /** The version of the agent, such as {@code 1.324.0}; {@code current} is the newest one. */
    @WithDefault("current")
    String agentVersion();

    /**
     * The hash of the agent's version, such as {@code sha384-…}. Browsers then run nothing else.
     */
    Optional<String> agentIntegrity();
}
