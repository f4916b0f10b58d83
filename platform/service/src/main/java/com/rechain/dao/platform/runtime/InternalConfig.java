package com.rechain.dao.platform.runtime;

import io.smallrye.config.ConfigMapping;
import java.util.Optional;

/** How our services authenticate calls to each other. */
@ConfigMapping(prefix = "dao.internal")
public interface InternalConfig {
    /** The secret that internal calls send. Without one, no internal call is answered. */
    Optional<String> secret();
}
