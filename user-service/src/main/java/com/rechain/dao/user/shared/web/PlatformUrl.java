package com.rechain.dao.user.shared.web;

import jakarta.inject.Singleton;
import java.net.URI;
import java.util.Locale;
import java.util.Objects;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The platform's public URL, from the setting {@code dao.public-url}. */
@Singleton
public class PlatformUrl {
    private final URI url;

    public PlatformUrl(@ConfigProperty(name = "dao.public-url") String url) {
        this.url = URI.create(url.strip());
    }

    /** The scheme in lower case, such as {@code https}; empty if there is none. */
    public String scheme() {
        return Objects.requireNonNullElse(url.getScheme(), "").toLowerCase(Locale.ROOT);
    }

    /** The name or IP address of the host in lower case; empty if there is none. */
    public String host() {
        return Objects.requireNonNullElse(url.getHost(), "").toLowerCase(Locale.ROOT);
    }

    /** The origin of the URL, such as {@code https://dao.example.org}. */
    public String origin() {
        String port = url.getPort() < 0 ? "" : ":" + url.getPort();
        return scheme() + "://" + host() + port;
    }
}
