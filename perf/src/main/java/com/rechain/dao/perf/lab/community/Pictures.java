package com.rechain.dao.perf.lab.community;

import com.rechain.dao.perf.scenario.PictureKind;
import com.rechain.dao.perf.workload.Photographs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates the pictures to upload and keeps them as files, because that takes seconds. */
public record Pictures(Path folder) {
    private static final int COUNT = 2;

    /**
     * @param folder where the files are kept for further tests
     */

    /** The paths of the pictures of this kind, generated if missing; empty if the kind is null. */
    public List<String> files(@Nullable PictureKind kind) throws IOException {
        List<String> files = new ArrayList<>();
        for (int seed = 0; kind != null && seed < COUNT; seed++) {
            Path file = folder.resolve("%s-%d.jpg".formatted(kind.text(), seed));
            if (!Files.exists(file)) {
                Files.createDirectories(folder);
                Files.write(file, draw(kind, seed));
            }
            files.add(file.toString());
        }
        return files;
    }

    private static byte[] draw(PictureKind kind, int seed) {
        return switch (kind) {
            case SHRUNKEN -> Photographs.shrunken(seed);
            case ORIGINAL -> Photographs.original(seed);
        };
    }
}
