package com.rechain.dao.perf.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The kind of picture that members upload. */
public enum PictureKind {
    /** A photograph as the web app sends it, after scaling it down. */
    @JsonProperty("shrunken")
    SHRUNKEN(0.75),
    /** A photograph with 12 megapixels, as phones store it. */
    @JsonProperty("original")
    ORIGINAL(5.1);

    private final double megabytes;

    PictureKind(double megabytes) {
        this.megabytes = megabytes;
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The approximate size of such a picture. */
    double megabytes() {
        return megabytes;
    }
}
