package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.demo.DemoData;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.demo.token.DemoTokenHolders;
import com.rechain.dao.devstack.demo.token.TokenDemo;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the demo data of the local platform in stages, and marks it complete. */
final class LocalDemo {
    private final Workspace workspace;
    private final boolean shouldCreate;
    private final String operators;
    private final DemoScript script = DemoScript.shipped();

    /**
     * @param shouldCreate whether to create the demo data if it is missing
     * @param operators the operators that the user has configured; empty for none
     */
    LocalDemo(Workspace workspace, boolean shouldCreate, String operators) {
        this.workspace = workspace;
        this.shouldCreate = shouldCreate;
        this.operators = operators;
    }

    DemoScript script() {
        return script;
    }

    /** Whether the demo accounts already exist or will be created by this start. */
    boolean exists() {
        return shouldCreate || isComplete();
    }

    /** Whether the demo's token community exists, or a start with a chain creates it. */
    boolean hasTokenCommunity() {
        return shouldCreate || Files.exists(workspace.tokenDemoMarker());
    }

    boolean hasChain() {
        return workspace.hasChain();
    }

    boolean isComplete() {
        return Files.exists(workspace.demoMarker());
    }

    /** The demo operator's handle; empty without a demo or if the user set operators. */
    Optional<String> operator() {
        return exists() && operators.isBlank()
                ? Optional.of(script.signIn().operator())
                : Optional.empty();
    }

    /**
     * Registers the accounts shown in the welcome message, if the demo is wanted and incomplete.
     *
     * @return a task that creates the remaining demo data while the platform is in use
     */
    Runnable prepare(String url, boolean withChain, Console console) {
        Supplier<Runnable> beginSpaces = prepareSpaces(url, console);
        return () -> {
            Runnable spaces = beginSpaces.get();
            Runnable token = withChain ? beginTokenCommunity(url, console) : () -> {};
            if (shouldCreate) {
                // The browser tests wait for this line.
                console.print("  The demo's first votes are open");
            }
            Parallel.run(spaces, token);
        };
    }

    private Supplier<Runnable> prepareSpaces(String url, Console console) {
        if (!shouldCreate || isComplete()) {
            return () -> () -> {};
        }
        DemoData data = new DemoData(script, URI.create(url), Clock.systemUTC());
        try {
            console.timed("demo accounts", data::registerSignInAccounts);
        } catch (IllegalStateException | UncheckedIOException e) {
            throw failure(e);
        }
        return () ->
                begin(
                        "demo data",
                        () -> featureSpaces(beginWithMail(data), data, data.slugs()),
                        workspace.demoMarker(),
                        console);
    }

    /**
     * Features the existing spaces now. The returned task runs {@code rest} and then features the
     * spaces that it created.
     */
    private Runnable featureSpaces(Runnable rest, DemoData data, List<String> slugs) {
        if (operator().isEmpty()) {
            return rest;
        }
        data.feature(slugs);
        return () -> {
            rest.run();
            data.feature(slugs);
        };
    }

    /** Confirms mail addresses last, because notification-service is still starting. */
    private static Runnable beginWithMail(DemoData data) {
        Runnable rest = data.begin();
        data.confirmSignInAccounts(URI.create(MailPorts.FIXED.pageUrl()));
        return rest;
    }

    /** The token community has its own marker, because a later start can add it. */
    private Runnable beginTokenCommunity(String url, Console console) {
        if (!shouldCreate || Files.exists(workspace.tokenDemoMarker())) {
            return () -> {};
        }
        DemoData data = new DemoData(script, URI.create(url), Clock.systemUTC());
        TokenDemo token = new TokenDemo(URI.create(url), DemoTokenHolders.TOKEN);
        return begin(
                "token community",
                () -> featureSpaces(token.begin(), data, List.of(TokenDemo.slug())),
                workspace.tokenDemoMarker(),
                console);
    }

    private static Runnable begin(
            String name, Supplier<Runnable> beginning, Path marker, Console console) {
        long startedAt = System.nanoTime();
        try {
            Runnable rest = beginning.get();
            console.ready(name, Duration.ofNanos(System.nanoTime() - startedAt));
            return () -> complete(rest, marker);
        } catch (IllegalStateException | UncheckedIOException e) {
            throw failure(e);
        }
    }

    private static LaunchException failure(RuntimeException e) {
        return new LaunchException(
                "Failed to create the demo data; ./dao up --no-demo starts without them."
                        + " Cause: "
                        + e.getMessage(),
                e);
    }

    private static void complete(Runnable rest, Path marker) {
        try {
            rest.run();
            Files.createFile(marker);
        } catch (IllegalStateException | IOException | UncheckedIOException e) {
            throw new LaunchException(
                    "Some demo data are missing. The next ./dao up creates them. Cause: "
                            + e.getMessage(),
                    e);
        }
    }
}
