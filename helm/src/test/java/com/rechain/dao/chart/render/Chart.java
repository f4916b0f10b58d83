package com.rechain.dao.chart.render;

import static org.assertj.core.api.Assertions.catchThrowable;

import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Helm chart {@code rechain-dao} with a set of values. Renders the manifests, or says why Helm
 * refuses the values. Immutable: {@code with} returns a copy.
 */
public record Chart(List<Path> valueFiles) {
    public static final Path FOLDER = Path.of("rechain-dao").toAbsolutePath();

    /** A release that brings its own databases, Redis and Kafka, to try the platform. */
    public static Chart trial() {
        return scenario("trial");
    }

    /** The smallest release. It uses databases, Redis and Kafka that run outside of it. */
    public static Chart external() {
        return scenario("small");
    }

    /** The chart with the values in {@code ci/NAME-values.yaml}. */
    public static Chart scenario(String name) {
        return new Chart(List.of(FOLDER.resolve("ci/" + name + "-values.yaml")));
    }

    /** The names that {@link #scenario} accepts. */
    public static Stream<String> scenarios() {
        return Stream.of("small", "production", "aws", "trial");
    }

    public static LintResult lint() {
        return new Helm(FOLDER).lint().strict().call();
    }

    /** Adds one value: {@code key} has the form {@code a.b.c}, {@code value} is YAML. */
    public Chart with(String key, String value) {
        return with(nested(key, value));
    }

    /** Adds values, written as a YAML document. */
    public Chart with(String yaml) {
        try {
            Path file = Files.createTempFile("values", ".yaml");
            file.toFile().deleteOnExit();
            Files.writeString(file, yaml);
            return with(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Chart with(Path valueFile) {
        List<Path> files = new ArrayList<>(valueFiles);
        files.add(valueFile);
        return new Chart(List.copyOf(files));
    }

    /** Renders the manifests of a new release with the name {@code dao}. */
    public Manifests render() {
        return Manifests.parse(text("dao"));
    }

    /** Renders the manifests of a new release as YAML. */
    public String text(String release) {
        return ChartCopy.hooked(Rendering.text(ChartCopy.WITHOUT_HOOKS, release, valueFiles));
    }

    /** Renders the manifests of an upgrade of the release {@code dao}, without hooks. */
    public Manifests upgrade() {
        return Manifests.parse(Rendering.text(ChartCopy.OF_AN_UPGRADE, "dao", valueFiles));
    }

    /** The notes that Helm prints after the installation. */
    public String notes() {
        InstallCommand install =
                new Helm(FOLDER)
                        .install()
                        .withName("dao")
                        .withNamespace("dao")
                        .withKubeVersion(Rendering.KUBERNETES)
                        .clientOnly()
                        .dryRun()
                        .withDryRunOption(DryRun.CLIENT);
        valueFiles.forEach(install::withValuesFile);
        return install.call().getOutput();
    }

    /** The error message with which Helm refuses the values; empty if it accepts them. */
    public String refusal() {
        Throwable refusal = catchThrowable(() -> text("dao"));
        return refusal == null ? "" : String.valueOf(refusal.getMessage());
    }

    private static String nested(String key, String value) {
        int dot = key.indexOf('.');
        return dot < 0
                ? "{" + key + ": " + value + "}"
                : "{" + key.substring(0, dot) + ": " + nested(key.substring(dot + 1), value) + "}";
    }
}
