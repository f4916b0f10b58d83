package com.rechain.dao.devstack.fleet;

import java.nio.file.Path;

/**
 * The kind of training run that made an AOT cache. Each kind has its own folder, so that one does
 * not replace the other.
 */
public enum AotCacheKind {
    /** A minute of traffic: the cache has the classes, and which methods are hot. */
    FULL(".dao/aot"),
    /** Seconds of traffic with C1 only: the cache has just the classes, enough for tests. */
    SHORT(".dao/aot/short");

    private final String folder;

    AotCacheKind(String folder) {
        this.folder = folder;
    }

    Path folder(Path root) {
        return root.resolve(folder);
    }
}
