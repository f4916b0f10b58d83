package com.rechain.dao.test.folder;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the root folder of the repository, from any module. */
public final class DaoRoot {

    private DaoRoot() {}

    /**
     * The system property {@code dao.root}, which the build sets. In an IDE, the root is searched
     * upwards from the working directory.
     */
    public static Path path() {
        String named = System.getProperty("dao.root");
        return named == null ? above(Path.of("").toAbsolutePath()) : Path.of(named);
    }

    static Path above(Path start) {
        return Stream.iterate(start, folder -> folder != null, Path::getParent)
                .filter(folder -> Files.isDirectory(folder.resolve(".mvn")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no repository above " + start));
    }
}
