package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.perf.bench.trial.SeededSessions;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A signed-in person with a browser. */
final class BrowsingMember {
    private static final Pattern TOKEN = Pattern.compile("\"accessToken\":\"([^\"]+)");

    private final UUID id;
    private final Visitors.VisitedSpace space;
    private String cookie;
    private String token = "";
    private long pages;

    BrowsingMember(UUID id, Visitors.VisitedSpace space, String cookie) {
        this.id = id;
        this.space = space;
        this.cookie = cookie;
    }

    UUID id() {
        return id;
    }

    Visitors.VisitedSpace space() {
        return space;
    }

    String cookie() {
        return cookie;
    }

    String token() {
        return token;
    }

    /** Counts a page. Returns how many the person has opened before, in all loads. */
    long openPage() {
        return pages++;
    }

    /** Gets the first access token. */
    BrowsingMember signIn(ApiClient anonymous) {
        Reply reply = SeededSessions.refresh(anonymous, cookie);
        storeTokens(reply.header("Set-Cookie"), reply.body());
        return this;
    }

    /** Stores the access token and the cookie from a refresh response, if it succeeded. */
    void storeTokens(String setCookie, String body) {
        Matcher found = TOKEN.matcher(body);
        if (found.find()) {
            token = found.group(1);
            cookie = setCookie.split(";", 2)[0];
        }
    }
}
