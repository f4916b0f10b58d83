package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The container image of a service, and how to train it. An AOT cache is only valid for the JVM,
 * the options and the jars of the same image, so the training runs in a container.
 */
record ServiceImage(ServiceName service, String tag) {
    private static final String SHARED = "/training";

    /** Uses the image's JVM options except AOTCache, as the cache does not exist yet. */
    private static final String SCRIPT =
            "grep -v AOTCache /app/java.options >/tmp/training.options;"
                    + " exec java @/tmp/training.options -Xmx256m -XX:AOTCacheOutput=%s -jar /app/service-runner.jar";

    /**
     * @param variables names of the environment variables that are passed to the container
     * @param state the folder to which the container writes the cache
     */
    List<String> trainingCommand(Collection<String> variables, Path state) {
        Path folder = state.toAbsolutePath();
        Stream<String> run =
                Stream.of(
                        "docker",
                        "run",
                        "--rm",
                        "--network=host",
                        "--user=" + owner(folder),
                        "--volume=" + folder + ":" + SHARED);
        Stream<String> handedOver =
                variables.stream().sorted().flatMap(name -> Stream.of("--env", name));
        Path cache =
                Path.of(SHARED).resolve(ServiceJvm.trainingOutput(folder, service).getFileName());
        Stream<String> program =
                Stream.of(
                        "--entrypoint=/bin/sh",
                        "rechain-dao/%s:%s".formatted(service.text(), tag),
                        "-c",
                        SCRIPT.formatted(cache));
        return Stream.of(run, handedOver, program).flatMap(part -> part).toList();
    }

    /** The folder's uid:gid. The container runs as that user, so its files can be deleted. */
    private static String owner(Path folder) {
        try {
            Files.createDirectories(folder);
            return "%s:%s"
                    .formatted(
                            Files.getAttribute(folder, "unix:uid"),
                            Files.getAttribute(folder, "unix:gid"));
        } catch (IOException e) {
            throw new LaunchException("Failed to write to %s: %s".formatted(folder, e), e);
        }
    }
}
