package com.rechain.dao.devstack.training;

import com.rechain.dao.devstack.fleet.AotCache;
import com.rechain.dao.devstack.fleet.AotCacheKind;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates the AOT caches of the built services, and replaces existing ones. */
@Command(
        name = "train",
        description =
                "Creates AOT caches from a minute of traffic, so that the services start"
                        + " faster.")
public final class TrainCommand extends ConsoleCommand {
    private static final Duration SHORT_TRAFFIC = Duration.ofSeconds(5);

    @Option(names = "--seconds", description = "Duration of the traffic (${DEFAULT-VALUE}).")
    private int seconds = 60;

    @Option(
            names = "--images",
            paramLabel = "<tag>",
            description = "Trains the images with this tag, for ./dao images.")
    private @Nullable String images;

    @Option(
            names = "--for-tests",
            description =
                    "Trains for a few seconds, and only if the build has no caches; later tests start faster.")
    private boolean forTests;

    /** Runs only this command, for {@link BackgroundTraining}. */
    public static void main(String... arguments) {
        System.exit(new CommandLine(new TrainCommand()).execute(arguments));
    }

    @Override
    public Integer call() {
        Workspace workspace = Workspace.here();
        if (forTests
                && Stream.of(AotCacheKind.values())
                        .anyMatch(kind -> AotCache.existsForAll(workspace.root(), kind))) {
            return 0;
        }
        Console console = console();
        console.print("Training the services");
        Duration traffic = forTests ? SHORT_TRAFFIC : Duration.ofSeconds(seconds);
        console.timed("total", () -> training(workspace).run(traffic, console));
        return 0;
    }

    private AotTraining training(Workspace workspace) {
        if (images == null) {
            return AotTraining.ofBuild(
                    workspace, forTests ? AotCacheKind.SHORT : AotCacheKind.FULL);
        }
        Path folder = workspace.state().resolve("aot").resolve("images");
        return AotTraining.ofImages(workspace, images, folder);
    }
}
