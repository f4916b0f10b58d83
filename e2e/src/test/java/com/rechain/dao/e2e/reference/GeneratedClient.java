package com.rechain.dao.e2e.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.released.ProjectFiles;
import com.rechain.dao.e2e.released.Release;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Java client, generated as {@code docs/api.md} says, and the sample programs that use it. */
final class GeneratedClient {
    private static final Path JDK = Path.of(System.getProperty("java.home"), "bin");
    private static final Path PROGRAMS = ProjectFiles.ROOT.resolve("e2e/src/test/resources/client");
    private static final Path GATEWAY =
            ProjectFiles.ROOT.resolve("gateway/target/quarkus-app/service-runner.jar");
    private static final Path TOOLS = ProjectFiles.ROOT.resolve("e2e/target/generator");
    private static final String GENERATOR = TOOLS.resolve("openapi-generator-cli.jar").toString();

    /** The generator's jar also has the Jackson that the client needs. */
    private static final String LIBRARIES =
            GENERATOR + File.pathSeparator + TOOLS.resolve("jakarta.annotation-api.jar");

    private static final Command JAVA =
            Command.of(JDK.resolve("java").toString(), "-XX:TieredStopAtLevel=1", "-Xmx512m");

    private final Path folder;

    private GeneratedClient(String document, Path folder) {
        this.folder = folder;
        generate(document);
        compile();
    }

    static GeneratedClient ofRunningPlatform(Path folder) {
        return new GeneratedClient(Platform.url().resolve("/openapi.json").toString(), folder);
    }

    /** A release keeps one contract for each service, so the gateway's code merges them first. */
    static GeneratedClient of(Release release, Path folder) throws IOException {
        for (Path contract : release.files("openapi")) {
            Files.copy(contract, folder.resolve(contract.getFileName().toString()));
        }
        String program = PROGRAMS.resolve("MergeContracts.java").toString();
        String merged = JAVA.run("-cp", GATEWAY.toString(), program, folder.toString());
        Path document = Files.writeString(folder.resolve("merged.yaml"), merged);
        return new GeneratedClient(document.toString(), folder);
    }

    /** Runs a sample program against the platform, and returns what it prints. */
    String run(String program, String... arguments) {
        String classPath = folder.resolve("classes") + File.pathSeparator + LIBRARIES;
        Stream<String> start = Stream.of("-cp", classPath, program, Platform.url().toString());
        return JAVA.run(Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
    }

    /** Uses the options of the manual. The generator fails if the document is not valid. */
    private void generate(String document) {
        String manual = ProjectFiles.text(ProjectFiles.ROOT.resolve("docs/api.md"));
        Matcher options = Pattern.compile("(?m)^ +(-g java .*)").matcher(manual);
        assertThat(options.find()).as("the generator's options in docs/api.md").isTrue();

        Stream<String> start =
                Stream.of("-jar", GENERATOR, "generate", "-i", document, "-o", folder.toString());
        JAVA.run(
                Stream.concat(start, Stream.of(options.group(1).split(" ")))
                        .toArray(String[]::new));
    }

    /** Compiles the whole client, not only what the programs use. */
    private void compile() {
        Stream<Path> sources =
                Stream.concat(
                        ProjectFiles.below(folder.resolve("src/main"), ".java").stream(),
                        Stream.of("FirstVote", "MeetingSteps", "ResultSteps", "NewEnumValues")
                                .map(name -> PROGRAMS.resolve(name + ".java")));

        Command.of(
                        JDK.resolve("javac").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-proc:none",
                        "-cp",
                        LIBRARIES,
                        "-d",
                        folder.resolve("classes").toString())
                .run(sources.map(Path::toString).toArray(String[]::new));
    }
}
