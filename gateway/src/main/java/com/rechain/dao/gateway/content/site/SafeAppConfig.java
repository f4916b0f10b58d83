package com.rechain.dao.gateway.content.site;

import io.smallrye.config.ConfigMapping;
import java.util.Optional;

/** Whether the web app can run as a Safe App. */
@ConfigMapping(prefix = "dao.gateway.safe-app")
public interface SafeAppConfig {
    /**
     * The origin of Safe's web app, such as {@code https://app.safe.global}. It may then show the
     * web app in a frame, as a Safe App.
     */
    Optional<String> origin();
}
