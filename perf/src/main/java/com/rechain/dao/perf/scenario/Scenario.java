package com.rechain.dao.perf.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** What the users in a test do. */
public enum Scenario {
    @JsonProperty("registration")
    REGISTRATION("register"),
    /** Writes a draft and publishes it; only the first of the two requests counts for the rate. */
    @JsonProperty("proposal")
    PROPOSAL("draft"),
    @JsonProperty("voting")
    VOTING("vote"),
    /** Reads of every kind; each counts for the rate. */
    @JsonProperty("retrieval")
    RETRIEVAL(""),
    /** Members upload pictures, each a different one. */
    @JsonProperty("upload")
    UPLOAD("upload"),
    /** Signed-in people open pages with the requests of the web app. Each whole page counts. */
    @JsonProperty("visits")
    VISITS("page");

    private final String leadStep;

    Scenario(String leadStep) {
        this.leadStep = leadStep;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether its users cast ballots. */
    public boolean votes() {
        return this == VOTING || this == VISITS;
    }

    /** Whether requests of this step count for the rate. */
    public boolean leads(String step) {
        return leadStep.isEmpty() || leadStep.equals(step);
    }
}
