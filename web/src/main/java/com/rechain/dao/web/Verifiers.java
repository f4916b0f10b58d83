package com.rechain.dao.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Adds the verifiers that auditors download: one page that works offline, and the jar. */
final class Verifiers {
    private static final String JAR = "dao-verify.jar";

    private Verifiers() {}

    static void write(Path module, Path site, Packages packages)
            throws IOException, InterruptedException {
        Path downloads = Files.createDirectories(site.resolve("downloads"));
        Path made = module.resolve("target/offline");
        List<String> options = new ArrayList<>(Files.readAllLines(module.resolve("offline.args")));
        options.add("--outdir=" + made);
        packages.bundle(module, options);
        String[] page =
                Files.readString(module.resolve("src/offline.html"), UTF_8)
                        .split("/\\* (style|script) \\*/", -1);
        Files.writeString(
                downloads.resolve("dao-verify.html"),
                page[0]
                        + Files.readString(made.resolve("main.css"))
                        + page[1]
                        + Files.readString(made.resolve("offline.js"))
                        + page[2]);
        // A build that only compiles has no jar, and makes no gateway either.
        Path jar = module.resolveSibling("tally").resolve("target").resolve(JAR);
        if (Files.exists(jar)) {
            Files.copy(jar, downloads.resolve(JAR));
        }
    }
}
