package com.rechain.dao.devstack.training;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.fleet.AotCache;
import com.rechain.dao.devstack.fleet.AotCacheKind;
import com.rechain.dao.devstack.fleet.AotMode;
import com.rechain.dao.devstack.fleet.Fleet;
import com.rechain.dao.devstack.fleet.FleetSettings;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.mail.MailCatcher;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.workspace.BackingMode;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Runs a temporary platform under load, and keeps the AOT caches that its services write. */
public final class AotTraining {
    private final Path state;
    private final ProcessServer mail;
    private final BackingServices backing;
    private final Fleet fleet;
    private final Fleet.CacheKeeper keeper;
    private final Runnable stopServices;

    private AotTraining(
            Workspace workspace, UnaryOperator<FleetSettings> adapted, Fleet.CacheKeeper keeper) {
        this.state = workspace.state().resolve("training-" + ProcessHandle.current().pid());
        MailPorts mailPorts = MailPorts.free();
        this.mail = MailCatcher.server(state, mailPorts);
        this.backing = BackingMode.ofThisMachine(workspace).temporaryServers(workspace, state);
        FleetSettings settings =
                FleetSettings.shipped(workspace.root(), state, PortPlan.free(), mailPorts.smtp())
                        .withoutRateLimits();
        FleetSettings trained = adapted.apply(settings);
        this.fleet = Fleet.of(backing, trained);
        this.keeper = keeper;
        // Killing the Docker client would leave the container running.
        this.stopServices = trained.imageTag().isPresent() ? fleet::close : fleet::kill;
    }

    /** Trains the current build of the services, for use by devstack. */
    public static AotTraining ofBuild(Workspace workspace, AotCacheKind training) {
        return new AotTraining(
                workspace,
                settings ->
                        (training == AotCacheKind.SHORT ? settings.forShortRun() : settings)
                                .withAot(AotMode.TRAIN),
                (service, cache) -> AotCache.store(workspace.root(), service, training, cache));
    }

    /**
     * Trains the images {@code rechain-dao/<service>:<tag>}.
     *
     * @param folder the folder for the files {@code <service>.aot}
     */
    public static AotTraining ofImages(Workspace workspace, String tag, Path folder) {
        return new AotTraining(
                workspace,
                settings -> settings.trainingImages(tag),
                (service, cache) -> move(cache, folder.resolve(service.text() + ".aot")));
    }

    public void run(Duration traffic, Progress progress) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-training"));
        try {
            mail.start();
            backing.start(progress);
            fleet.start(progress);
            TrainingTraffic mix = new TrainingTraffic(URI.create(fleet.url()));
            progress.timed("traffic", () -> mix.run(traffic));
            progress.timed("caches", () -> fleet.stopAndKeepCaches(keeper));
        } finally {
            stop();
        }
    }

    /** Can be called more than once. */
    private synchronized void stop() {
        stopServices.run();
        backing.close();
        mail.stop();
        Folders.delete(state);
    }

    private static void move(Path cache, Path target) {
        try {
            Files.createDirectories(target.getParent());
            Files.move(cache, target, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
