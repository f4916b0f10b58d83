package com.rechain.dao.platform.runtime.production;

import java.util.List;

/** Checks one part of the configuration when a service starts in production. */
public interface ProductionCheck {
    /** The problems found, the most serious first; empty if there are none. */
    List<Finding> findings();

    /**
     * A problem in the configuration.
     *
     * @param severity whether the service may start anyway
     * @param message what is wrong and which setting fixes it; never the value of a secret
     * @param suitsTrial whether the setting is normal for a platform that is reached at localhost
     */
    record Finding(Severity severity, String message, boolean suitsTrial) {
        public static Finding stop(String message) {
            return new Finding(Severity.STOP, message, false);
        }

        public static Finding warn(String message) {
            return new Finding(Severity.WARN, message, false);
        }

        public static Finding warnUnlessTrial(String message) {
            return new Finding(Severity.WARN, message, true);
        }
    }

    /** The effect of a finding on the start. */
    enum Severity {
        WARN,
        STOP
    }
}
