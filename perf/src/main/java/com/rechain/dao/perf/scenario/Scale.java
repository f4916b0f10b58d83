package com.rechain.dao.perf.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The size of a test. */
public enum Scale {
    /** Takes seconds, and only checks that the test works. */
    @JsonProperty("ci")
    CI,
    /** Takes half a minute, on the machine that also generates the load. */
    @JsonProperty("local")
    LOCAL,
    /** The full rates and sizes, for which the goals are set. */
    @JsonProperty("full")
    FULL;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
