package com.rechain.dao.perf.plant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.cli.Perf;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.fault.agent.AgentJar;
import com.rechain.dao.perf.fault.agent.CodeFault;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Injected faults cannot get into shipped code, and the methods that they change exist. */
class InjectedFaultsTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
    private static final List<String> TRACES =
            List.of("com.rechain.dao.perf", "FaultAgent", "fault-agent");

    static Stream<String> shippedFolders() {
        return Stream.concat(
                ServiceName.texts().stream(),
                Stream.of("tally", "platform", "docker", "helm", "k8s"));
    }

    @ParameterizedTest
    @MethodSource("shippedFolders")
    void shippedFilesDoNotMentionTheFaults(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
            List<Path> shipped =
                    files.filter(Files::isRegularFile)
                            .filter(file ->
                                    !file.toString().contains("/target/")
                                            && !file.toString().contains("/src/test/"))
                            .filter(file ->
                                    file.toString()
                                            .matches(
                                                    ".*\\.(java|properties|xml|ya?ml|sh|tpl|json)|.*Dockerfile.*"))
                            .toList();

            assertThat(shipped).isNotEmpty();
            assertThat(shipped)
                    .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContain(TRACES));
        }
    }

    @ParameterizedTest
    @EnumSource(ServiceName.class)
    void noServiceDependsOnPerf(ServiceName service) throws IOException {
        assertThat(Files.readString(ROOT.resolve(service.text()).resolve("pom.xml")))
                .doesNotContain("<artifactId>perf</artifactId>");
    }

    @ParameterizedTest
    @EnumSource(CodeFault.class)
    void everyChangedMethodExists(CodeFault fault) throws IOException {
        String service = fault.type().contains("/voting/") ? "voting-service" : "proposal-service";
        Path source =
                ROOT.resolve(service).resolve("src/main/java").resolve(fault.type() + ".java");

        assertThat(Files.readString(source)).containsPattern("\\b" + fault.method() + "\\(");
    }

    @Test
    void theJarHoldsAllClassesOfTheAgent(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("agent.jar");

        AgentJar.write(file);

        try (JarFile jar = new JarFile(file.toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Premain-Class"))
                    .endsWith("FaultAgent");
            assertThat(jar.stream().map(entry -> entry.getName()))
                    .anyMatch(name -> name.endsWith("FaultInserter$AtEntry.class"));
        }
    }

    @Test
    void everyFaultHasItsOwnCause() {
        assertThat(InjectedFault.values()).hasSize(15);
        assertThat(Stream.of(InjectedFault.values()).map(InjectedFault::expected))
                .doesNotHaveDuplicates();
    }

    @Test
    void anUnknownFaultIsRefusedBeforeAPlatformStarts() {
        assertThatThrownBy(() -> new Perf().run(ROOT, List.of("plant", "bad-luck")))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("bad-luck")
                .hasMessageContaining("dropped-index");
    }
}
