package com.rechain.dao.perf.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** What the users in a test do. */
public enum Scenario {
    @JsonProperty("registration")
    REGISTRATION("register"),
    /** Creates a draft and publishes it; only the first request counts towards the rate. */
    @JsonProperty("proposal")
    PROPOSAL("draft"),
    @JsonProperty("voting")
    VOTING("vote"),
    /** Reads of every kind; each counts towards the rate. */
    @JsonProperty("retrieval")
    RETRIEVAL(""),
    /** Members upload pictures, each a different one. */
    @JsonProperty("upload")
    UPLOAD("upload"),
    /** Signed-in people open pages with the web app's requests. The rate counts whole pages. */
    @JsonProperty("visits")
    VISITS("page");

    private final String leadStep;

    Scenario(String leadStep) {
        this.leadStep = leadStep;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean castsBallots() {
        return this == VOTING || this == VISITS;
    }

    /** Whether this is a main step: one whose requests count towards the test's rate. */
    public boolean isMainStep(String step) {
        return leadStep.isEmpty() || leadStep.equals(step);
    }
}
