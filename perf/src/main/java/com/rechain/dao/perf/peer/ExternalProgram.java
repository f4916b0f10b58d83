package com.rechain.dao.perf.peer;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An external program that a benchmark needs. */
public enum ExternalProgram {
    NGINX("nginx", "apt-get install nginx-light"),
    WRK("wrk", "apt-get install wrk"),
    MARIADB("mariadb", "apt-get install mariadb-client-core"),
    TASKSET("taskset", "apt-get install util-linux"),
    /** ImageMagick since version 7. */
    MAGICK("magick", "apt-get install imagemagick"),
    /** ImageMagick up to version 6. */
    CONVERT("convert", "apt-get install imagemagick"),
    DOCKER("docker", "https://docs.docker.com/engine/install/");

    private final String program;
    private final String source;

    ExternalProgram(String program, String source) {
        this.program = program;
        this.source = source;
    }

    /** The path of the program; empty if it is not installed. */
    public Optional<Path> find() {
        String path = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        for (String folder : path.split(File.pathSeparator, -1)) {
            Path candidate = Path.of(folder, program);
            if (!folder.isEmpty() && Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /**
     * The path of the program.
     *
     * @throws MissingToolException when it is not installed
     */
    public Path require() throws MissingToolException {
        return find().orElseThrow(() ->
                new MissingToolException(program + " is not installed (" + source + ")"));
    }
}
