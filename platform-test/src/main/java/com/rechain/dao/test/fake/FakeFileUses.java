package com.rechain.dao.test.fake;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The route of a fake service that tells which uploaded files are in use. */
public final class FakeFileUses {

    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private volatile boolean away;
    private volatile boolean old;

    FakeFileUses(FakeService service) {
        service.on("POST /internal/file-references", this::answer);
    }

    /** Refers to the file with this hash from now on. */
    public void add(String hash) {
        used.add(hash);
    }

    public void remove(String hash) {
        used.remove(hash);
    }

    /** Answers 503, or answers again. */
    public void areAway(boolean away) {
        this.away = away;
    }

    /** Answers 404, as a release without this route does, or answers again. */
    public void areOld(boolean old) {
        this.old = old;
    }

    private Object answer(FakeRequest request) {
        if (old) {
            return FakeService.NOT_FOUND;
        }
        return away
                ? FakeService.UNAVAILABLE
                : Map.of("used", used.stream().filter(request.body()::contains).toList());
    }
}
