package com.rechain.dao.devstack.embedded;

import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.binaries.JarFiles;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.launch.ResourceFiles;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.process.QuickJvm;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A Kafka broker in its own JVM, so that its libraries do not conflict with others. */
final class KafkaBroker {
    private static final String CLASS_PATH = "META-INF/kafka-broker.classpath";

    private final Path folder;
    private final int port;
    private final int controllerPort;
    private final ProcessServer server;

    /**
     * @param classArchive where the JVM keeps the classes that it has loaded, for a faster next
     *     start
     */
    KafkaBroker(Path state, int port, int controllerPort, Path classArchive) {
        this.folder = state.toAbsolutePath().resolve("kafka");
        this.port = port;
        this.controllerPort = controllerPort;
        ProcessSpec spec = new ProcessSpec("kafka", command(classArchive), Map.of(), folder, state);
        this.server = new ProcessServer(spec, port, () -> Ports.answers(port));
    }

    ProcessServer server() {
        return server;
    }

    /**
     * Writes the configuration and, in a new folder, the identity file that marks it as formatted.
     */
    void prepare() {
        try {
            Files.createDirectories(data());
            Files.writeString(
                    configuration(),
                    fillTemplate(ResourceFiles.text(getClass(), "kafka.properties")));
            Files.writeString(logging(), ResourceFiles.text(getClass(), "kafka-log4j2.properties"));
            Path identity = data().resolve("meta.properties");
            if (Files.notExists(identity)) {
                Files.writeString(identity, identity());
            }
        } catch (IOException e) {
            throw new LaunchException(
                    "Failed to prepare the data folder of Kafka: " + e.getMessage(), e);
        }
    }

    private List<String> command(Path classArchive) {
        return QuickJvm.command(
                "-Xms128m",
                "-Xmx256m",
                // Written at the end of a run if it is missing or does not fit the JDK or the jars.
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + classArchive,
                "-Xlog:cds*=off",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dlog4j2.configurationFile=" + logging(),
                "-Djava.awt.headless=true",
                "-cp",
                JarFiles.checkedClassPath(CLASS_PATH, "kafka-broker", "kafka", "the Kafka broker"),
                "kafka.Kafka",
                configuration().toString());
    }

    private String fillTemplate(String template) {
        return template.replace("@port@", Integer.toString(port))
                .replace("@controller-port@", Integer.toString(controllerPort))
                .replace("@data@", data().toString());
    }

    /**
     * The file that Kafka's storage tool would write. Running the tool would cost another JVM
     * start.
     */
    private static String identity() {
        return "version=1\ncluster.id=%s\nnode.id=1\ndirectory.id=%s\n"
                .formatted(kafkaId(), kafkaId());
    }

    private static String kafkaId() {
        UUID id = UUID.randomUUID();
        byte[] bytes =
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private Path data() {
        return folder.resolve("data");
    }

    private Path configuration() {
        return folder.resolve("server.properties");
    }

    private Path logging() {
        return folder.resolve("log4j2.properties");
    }
}
