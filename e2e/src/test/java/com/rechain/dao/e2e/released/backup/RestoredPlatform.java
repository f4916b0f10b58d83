package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.backup.BackupProgram;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.DemoScript;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.e2e.settings.ShippedPlatform;
import com.rechain.dao.services.ServiceName;
import com.rechain.dao.tally.verify.SecretMain;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The current services on a restored backup, and clients that read from them. */
final class RestoredPlatform implements AutoCloseable {
    static final String API = "/api/v1";

    /** The operator of the demo, who may read the audit log. */
    static final String OPERATOR = "nora";

    private static final String DEMO_PASSWORD = "seven gulls on a quiet pier";

    private static final String SHARE_PASSWORD =
            """
            UPDATE credential c
            JOIN account a ON a.id = c.account_id AND a.handle = ?
            JOIN account ada ON ada.handle = 'ada'
            JOIN credential known ON known.account_id = ada.id
            SET c.secret = known.secret\
            """;

    private static final String KEEP_KEYS =
            "UPDATE secret_election SET open_within_days = 36500, sealed_keys = UNHEX(?) WHERE proposal_id = UNHEX(REPLACE(?, '-', '')) AND sealed_keys IS NULL";

    private final BackupFile backup;
    private final Path state;
    private final Path files;
    private final EmbeddedBacking backing;
    private final Optional<Anvil> chain;
    private final ShippedPlatform services;
    private final ApiClient anyone;
    private final Map<String, SignedIn> signedIn = new ConcurrentHashMap<>();
    private final Map<String, Reply> replies = new ConcurrentHashMap<>();

    RestoredPlatform(BackupFile backup, Path state) throws IOException {
        this.backup = backup;
        this.state = state;
        files = state.resolve("media");
        RecordedSecrets.writeTo(state);
        chain = RecordedChain.of(backup, state);
        Binaries binaries = new Binaries(new Workspace(DaoRoot.path()).binaries());
        backing = new EmbeddedBacking(state, BackingPorts.free(), binaries);
        services =
                new ShippedPlatform(
                        backing,
                        state,
                        shipped ->
                                chain.map(shipped::withChain)
                                        .orElse(shipped)
                                        .withVariable(
                                                ServiceName.USER_SERVICE,
                                                "DAO_OPERATORS",
                                                OPERATOR));
        anyone = ApiClient.of(URI.create(services.fleet().url()));
    }

    /** Restores the backup to empty servers as {@code ./dao restore} does, and starts. */
    void start() throws IOException, SQLException {
        backing.start(Progress.FOR_TESTS);
        Path log = state.resolve("restore.log");
        int exitCode =
                new BackupProgram(DaoRoot.path(), backing, files)
                        .run(Redirect.to(log.toFile()), "restore", backup.path().toString());
        assertThat(exitCode).as(Files.readString(log)).isZero();
        sharePassword();
        letTrusteesComeLate();
        chain.ifPresent(Anvil::launch);
        services.start();
    }

    BackupFile backup() {
        return backup;
    }

    String url() {
        return services.fleet().url();
    }

    String chainUrl() {
        return chain.orElseThrow().chain().url();
    }

    ApiClient anyone() {
        return anyone;
    }

    /** A computer whose clock stands at a time, and whose owner agrees to everything. */
    SecretMain.Device device(Instant now) {
        return new SecretMain.Device(
                state.resolve("trustees"), Clock.fixed(now, ZoneOffset.UTC), _ -> true);
    }

    /** Writes a file for a command, and returns its path. */
    String save(String name, String text) {
        try {
            return Files.writeString(state.resolve(name), text).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Signs in, or returns the session of an earlier call. */
    SignedIn signIn(String accountId) {
        return signedIn.computeIfAbsent(
                accountId,
                id -> {
                    Row account = backup.row("users.account", "id", id);
                    return account.hasOptional("wallet_address")
                            ? SignedIn.withWallet(anyone, RecordedChain.FOUNDER)
                            : SignedIn.signIn(anyone, account.text("email"), DEMO_PASSWORD);
                });
    }

    /** False for members without an address, and for token holders without an account. */
    boolean canSignIn(String id) {
        return backup.rows("users.account", "id", id).stream()
                .anyMatch(account -> !account.hasOptional("home_space_id"));
    }

    /** The id of an owner of the space, who may read all of it. */
    String ownerOf(String spaceId) {
        return backup.rows("users.membership", "space_id", spaceId).stream()
                .filter(member -> member.is("role", "OWNER") && member.is("state", "ACTIVE"))
                .findFirst()
                .orElseThrow()
                .text("account_id");
    }

    /** Reads a path below {@link #API} as an account. Asks once, because rows share lists. */
    Reply get(String accountId, String path) {
        return replies.computeIfAbsent(
                        accountId + path, _ -> signIn(accountId).api().get(API + path))
                .orFail();
    }

    /** The items on all pages of a list. */
    List<JsonNode> items(String accountId, String path) {
        List<JsonNode> items = new ArrayList<>();
        String first = path + (path.contains("?") ? "&" : "?") + "limit=100";
        String cursor = "";
        do {
            JsonNode page =
                    get(accountId, cursor.isEmpty() ? first : first + "&cursor=" + cursor).json();
            page.required("items").forEach(items::add);
            cursor = page.path("nextCursor").asText("");
        } while (!cursor.isEmpty());
        return items;
    }

    @Override
    public void close() {
        services.close();
        chain.ifPresent(Anvil::close);
        backing.close();
    }

    /**
     * A restore takes the keys from a secret vote whose end has passed. They are put back, as if it
     * had come before the end, and trustees get more than 14 days: the test must hold on any day.
     */
    private void letTrusteesComeLate() throws SQLException {
        if (!backup.tables().contains("voting.secret_election")) {
            return;
        }
        try (Connection connection =
                        backing.primary().connect(backing.primary().admin(), "voting");
                PreparedStatement update = connection.prepareStatement(KEEP_KEYS)) {
            for (Row vote : backup.rows("voting.secret_election")) {
                if (vote.has("sealed_keys")) {
                    update.setString(1, vote.text("sealed_keys"));
                    update.setString(2, vote.text("proposal_id"));
                    assertThat(update.executeUpdate()).as("votes without keys").isOne();
                }
            }
        }
    }

    /** The passwords of accounts outside the demo are not known, so they get that of the demo. */
    private void sharePassword() throws SQLException {
        List<String> demo =
                DemoScript.shipped().people().stream().map(DemoScript.Person::handle).toList();
        try (Connection connection = backing.primary().connect(backing.primary().admin(), "users");
                PreparedStatement update = connection.prepareStatement(SHARE_PASSWORD)) {
            for (Row account : backup.rows("users.account")) {
                if (!demo.contains(account.text("handle"))) {
                    update.setString(1, account.text("handle"));
                    update.executeUpdate();
                }
            }
        }
    }
}
