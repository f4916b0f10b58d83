package com.rechain.dao.devstack.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AotCacheTest {
    private static final ServiceName SERVICE = ServiceName.USER_SERVICE;

    @TempDir Path root;

    private Path library;

    @BeforeEach
    void aBuiltService() throws IOException {
        library = SERVICE.jar(root).resolveSibling("lib").resolve("library.jar");
        Files.createDirectories(library.getParent());
        new JarOutputStream(Files.newOutputStream(SERVICE.jar(root)), new Manifest()).close();
        Files.writeString(library, "one");
    }

    @Test
    void isOnlyValidForTheSameJarsAndOptions() throws IOException {
        Path file = cache("-Xmx1g").file();

        assertThat(cache("-Xmx1g").file()).isEqualTo(file);
        assertThat(cache("-Xmx2g").file()).isNotEqualTo(file);
        Files.writeString(library, "another");
        assertThat(cache("-Xmx1g").file()).isNotEqualTo(file);
    }

    @Test
    void replacesEarlierCachesOfTheService() throws IOException {
        Path earlier = cache("-Xmx1g").file();
        cache("-Xmx1g").replaceBy(made("first"));
        Files.writeString(library, "another");

        assertThat(cache("-Xmx1g").exists()).isFalse();
        cache("-Xmx1g").replaceBy(made("second"));

        assertThat(cache("-Xmx1g").file()).hasContent("second");
        assertThat(earlier).doesNotExist();
    }

    @Test
    void isUsedIfItExistsAndTheModeAllowsIt() throws IOException {
        FleetSettings settings = FleetSettings.of(root, root.resolve("state"), PortPlan.FIXED);
        assertThat(command(settings)).noneMatch(option -> option.contains("AOTCache"));

        ServiceJvm.cache(root, SERVICE, AotCacheKind.FULL).replaceBy(made("cache"));

        assertThat(command(settings))
                .contains(
                        "-XX:AOTCache="
                                + ServiceJvm.cache(root, SERVICE, AotCacheKind.FULL).file());
        assertThat(command(settings.withAot(AotMode.OFF)))
                .noneMatch(option -> option.contains("AOTCache"));
        assertThat(command(settings.withAot(AotMode.TRAIN)))
                .contains("-XX:AOTCacheOutput=" + root.resolve("state/user-service.aot"));
    }

    private static List<String> command(FleetSettings settings) {
        return new ServiceJvm(settings).command(SERVICE);
    }

    private AotCache cache(String option) {
        return AotCache.of(root, SERVICE, AotCacheKind.FULL, List.of(option));
    }

    private Path made(String content) throws IOException {
        return Files.writeString(root.resolve("made.aot"), content);
    }
}
