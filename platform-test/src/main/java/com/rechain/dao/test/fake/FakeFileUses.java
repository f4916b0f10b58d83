package com.rechain.dao.test.fake;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The route of a fake service that reports which uploaded files are in use. */
public final class FakeFileUses {

    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private volatile boolean unavailable;
    private volatile boolean routeMissing;

    FakeFileUses(FakeService service) {
        service.on("POST /internal/file-references", this::answer);
    }

    public void add(String hash) {
        used.add(hash);
    }

    public void remove(String hash) {
        used.remove(hash);
    }

    /** While set, the route responds with 503. */
    public void areAway(boolean away) {
        this.unavailable = away;
    }

    /** While set, the route responds with 404, like an old release that lacks it. */
    public void areOld(boolean old) {
        this.routeMissing = old;
    }

    private Object answer(FakeRequest request) {
        if (routeMissing) {
            return FakeService.NOT_FOUND;
        }
        return unavailable
                ? FakeService.UNAVAILABLE
                : Map.of("used", used.stream().filter(request.body()::contains).toList());
    }
}
