package com.rechain.dao.test.backing;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.workspace.BackingMode;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.test.backing.container.ContainerLauncher;
import com.rechain.dao.test.backing.embedded.EmbeddedLauncher;
import com.rechain.dao.test.backing.vitess.VitessLauncher;
import com.rechain.dao.test.folder.DaoRoot;
import java.util.Locale;
import java.util.function.Consumer;

/** The ways to run the backing services of integration tests. */
enum BackingKind {
    /** As child processes; needs only artifacts from Maven. */
    EMBEDDED,
    /** In containers with the images of production; needs Docker. */
    CONTAINERS,
    /** On a sharded database, through the vtgate at VITESS_URL. Only for the voting schema. */
    VITESS;

    /** The kind that {@code -Ddao.backing} selects. The parent POM lists its values. */
    static BackingKind chosen() {
        String named = System.getProperty("dao.backing", "auto");
        return switch (named) {
            case "auto" -> Docker.answers() ? CONTAINERS : withoutDocker();
            case "local" -> local();
            default -> valueOf(named.toUpperCase(Locale.ROOT));
        };
    }

    private static BackingKind withoutDocker() {
        System.out.println(
                "Docker does not answer: the tests use the embedded MariaDB and Redis 6, not MySQL and Redis 8.");
        return local();
    }

    private static BackingKind local() {
        return switch (BackingMode.ofThisMachine(new Workspace(DaoRoot.path()))) {
            case EMBEDDED -> EMBEDDED;
            case CONTAINERS -> CONTAINERS;
        };
    }

    /** Starts the services, and gives the callback a description for {@link #attach}. */
    BackingServices start(Consumer<String> descriptionSink) {
        return switch (this) {
            case EMBEDDED -> EmbeddedLauncher.start(descriptionSink);
            case CONTAINERS -> ContainerLauncher.start(descriptionSink);
            case VITESS -> VitessLauncher.start(descriptionSink);
        };
    }

    BackingServices attach(String description) {
        return switch (this) {
            case EMBEDDED -> EmbeddedLauncher.attach(description);
            case CONTAINERS -> ContainerLauncher.attach(description);
            case VITESS -> VitessLauncher.attach(description);
        };
    }
}
