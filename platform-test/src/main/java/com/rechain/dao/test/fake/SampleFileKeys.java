package com.rechain.dao.test.fake;

import com.rechain.dao.platform.file.FileKey;
import com.rechain.dao.platform.file.FileKey.Picture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/** Creates unique file keys for tests. No files exist for them. */
public final class SampleFileKeys {
    private static final String BASE_32 = "abcdefghijklmnopqrstuvwxyz234567";

    private SampleFileKeys() {}

    public static FileKey picture() {
        return new FileKey(hash(), new Picture(1600, 1200, "a3b18c"));
    }

    public static FileKey document() {
        return new FileKey(hash(), null);
    }

    private static String hash() {
        return ThreadLocalRandom.current()
                .ints(32, 0, BASE_32.length())
                .mapToObj(i -> BASE_32.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}
