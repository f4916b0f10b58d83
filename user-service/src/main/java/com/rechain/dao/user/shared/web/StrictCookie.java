package com.rechain.dao.user.shared.web;

import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.NewCookie.SameSite;
import java.time.Duration;

/** A cookie that scripts cannot read and that browsers do not send from other sites. */
public record StrictCookie(String name, String path, boolean secure) {
    /** With HTTPS, adds the {@code __Host-} prefix, which binds the cookie to this host. */
    public static StrictCookie hostOnly(String name, String pathWithoutHttps, boolean secure) {
        return new StrictCookie(
                secure ? "__Host-" + name : name, secure ? "/" : pathWithoutHttps, secure);
    }

    /** The cookie's value in a request; an empty string if it is absent. */
    public String read(HttpHeaders headers) {
        Cookie cookie = headers.getCookies().get(name);
        return cookie == null ? "" : cookie.getValue();
    }

    public NewCookie set(String value, Duration maxAge) {
        return new NewCookie.Builder(name)
                .value(value)
                .path(path)
                .maxAge(Math.toIntExact(Math.max(0, maxAge.toSeconds())))
                .secure(secure)
                .httpOnly(true)
                .sameSite(SameSite.STRICT)
                .build();
    }
}
