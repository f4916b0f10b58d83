package com.rechain.dao.devstack.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Runs scripts in a folder whose subfolder "bin" has stand-ins for programs. */
final class Shell {
    private Shell() {}

    /** Returns the output of the script, which must succeed. */
    static String run(Path folder, String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", "PATH=$PWD/bin:$PATH; " + script);
        builder.environment().put("SOURCES", Path.of("..").toRealPath().toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("MAVEN_HOME");
        Process shell = builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as("%s: %s", script, output).isZero();
        return output;
    }
}
