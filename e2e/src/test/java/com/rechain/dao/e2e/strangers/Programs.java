package com.rechain.dao.e2e.strangers;

import static org.junit.jupiter.api.Assumptions.abort;

import com.rechain.dao.test.folder.DaoRoot;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the programs of others, and our files for them. */
final class Programs {
    static final Path FILES = DaoRoot.path().resolve("e2e/src/test/resources/strangers");

    private Programs() {}

    /** The path of a program. Without it the test gives up, and names Debian's package. */
    static String find(String name, String debianPackage) {
        return Stream.of(
                        (System.getenv("PATH") + File.pathSeparator + "/usr/sbin")
                                .split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .map(Path::toString)
                .orElseGet(
                        () -> abort("needs %s: apt-get install %s".formatted(name, debianPackage)));
    }
}
