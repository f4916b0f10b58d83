package com.rechain.dao.devstack.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ServiceJvmTest {
    private static final ServiceName SERVICE = ServiceName.USER_SERVICE;

    @TempDir Path root;

    private Path runner;
    private Path library;

    @BeforeEach
    void aBuiltService() throws IOException {
        runner = SERVICE.jar(root);
        library = runner.resolveSibling("lib").resolve("library.jar");
        Files.createDirectories(library.getParent());
        writeJar(library, "");
        writeJar(runner, " lib/library.jar");
    }

    @Test
    void runsTheJarOfACompleteBuild() {
        assertThat(command()).endsWith("-jar", runner.toString());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void hasTheOptionsOfTheImagesExceptForHeapAndCache() throws IOException {
        List<String> ofImages =
                Files.readAllLines(Path.of("../docker/java.options")).stream()
                        .filter(line -> !line.matches("#.*|-XX:(AOTCache|\\w+RAMPercentage)=.*"))
                        .toList();

        assertThat(ofImages)
                .contains("-XX:+UseTransparentHugePages", "-XX:-AOTAdapterCaching")
                .isSubsetOf(command());
    }

    @Test
    void asksForNoHugePagesOnMacOs() {
        assertThat(ServiceJvm.optionsOn("Mac OS X")).isEmpty();
    }

    @Test
    void aServiceThatIsNotBuiltIsNamedWithTheCommandThatBuildsIt() throws IOException {
        Files.delete(runner);

        assertThatThrownBy(this::command)
                .isInstanceOf(LaunchException.class)
                .hasMessage(
                        "user-service is not built: %s is missing. ./dao up builds it."
                                .formatted(runner));
    }

    @Test
    void aMissingLibraryIsNamedWithWhatToDo() throws IOException {
        Files.delete(library);

        assertThatThrownBy(this::command)
                .isInstanceOf(LaunchException.class)
                .hasMessage(
                        ("user-service cannot start, because files are missing or damaged: %s."
                                        + " Delete the folder %s, and ./dao up builds it again.")
                                .formatted(library, runner.getParent()));
    }

    @Test
    void filesThatWereOnlyCopiedInPartAreNamed() throws IOException {
        for (Path jar : List.of(library, runner)) {
            byte[] whole = Files.readAllBytes(jar);
            Files.write(jar, Arrays.copyOf(whole, whole.length - 1));

            assertThatThrownBy(this::command)
                    .isInstanceOf(LaunchException.class)
                    .hasMessageContaining("damaged: " + jar + ".");

            Files.write(jar, whole);
        }
    }

    @Test
    void aJarWithACommentAtItsEndIsWhole() throws IOException {
        try (JarOutputStream jar =
                new JarOutputStream(Files.newOutputStream(library), new Manifest())) {
            jar.setComment("signed in the harbour");
        }

        assertThat(command()).endsWith("-jar", runner.toString());
    }

    @Test
    void onlyAShortRunUsesTheCacheOfAShortTraining() throws IOException {
        String option = trained(AotCacheKind.SHORT);

        assertThat(command(usual().forShortRun())).contains(option, "-XX:TieredStopAtLevel=1");
        assertThat(command(usual())).doesNotContain(option, "-XX:TieredStopAtLevel=1");
    }

    @Test
    void aShortRunPrefersTheCacheOfAFullTraining() throws IOException {
        String full = trained(AotCacheKind.FULL);
        String brief = trained(AotCacheKind.SHORT);

        assertThat(command(usual().forShortRun())).contains(full).doesNotContain(brief);
    }

    /** Stores a cache, and returns the option that names it. */
    private String trained(AotCacheKind training) throws IOException {
        AotCache.store(root, SERVICE, training, Files.writeString(root.resolve("made"), "cache"));
        return "-XX:AOTCache=" + ServiceJvm.cache(root, SERVICE, training).file();
    }

    private FleetSettings usual() {
        return FleetSettings.of(root, root.resolve("state"), PortPlan.FIXED);
    }

    private static List<String> command(FleetSettings settings) {
        return new ServiceJvm(settings).command(SERVICE);
    }

    private List<String> command() {
        return command(usual().withAot(AotMode.OFF));
    }

    private static void writeJar(Path file, String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
    }
}
