package com.rechain.dao.e2e.released.data;

import com.rechain.dao.devstack.backing.SchemaRole;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.e2e.settings.ShippedPlatform;
import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.services.Schema;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** Starts the current services on the databases of a released version. */
final class ReleasedPlatform implements AutoCloseable {
    /** The password of every account. */
    static final String PASSWORD = "seven gulls on a quiet pier";

    /** Passwords outside the demo community are not known, so all accounts get Ada's. */
    private static final String SHARE_PASSWORD =
            """
            UPDATE credential c
            JOIN account ada ON ada.handle = 'ada'
            JOIN credential known ON known.account_id = ada.id
            SET c.secret = known.secret\
            """;

    private static final List<Schema> RELEASED =
            List.of(Schema.USERS, Schema.PROPOSALS, Schema.VOTING);

    private final EmbeddedBacking backing;
    private final ShippedPlatform services;
    private final ApiClient anyone;
    private final Map<StoredData, List<StoredRow>> rows = new EnumMap<>(StoredData.class);
    private final Map<String, SignedIn> signedIn = new ConcurrentHashMap<>();

    private ReleasedPlatform(EmbeddedBacking backing, Path state) {
        this.backing = backing;
        services = new ShippedPlatform(backing, state, shipped -> shipped);
        anyone = ApiClient.of(URI.create(services.fleet().url()));
    }

    /** Starts the services on the data of {@code version}. */
    static ReleasedPlatform start(String version) throws IOException, SQLException {
        Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
        Path state = Files.createTempDirectory(target, "released-");
        EmbeddedBacking backing =
                new EmbeddedBacking(
                        state,
                        BackingPorts.free(),
                        new Binaries(new Workspace(DaoRoot.path()).binaries()));
        ReleasedPlatform platform = new ReleasedPlatform(backing, state);
        Runtime.getRuntime().addShutdownHook(new Thread(platform::close));
        backing.start(Progress.FOR_TESTS);
        for (Schema schema : RELEASED) {
            platform.load(version, schema);
        }
        platform.keepRows();
        platform.services.start();
        return platform;
    }

    PlatformDatabases stores() {
        return new PlatformDatabases(backing, URI.create(services.fleet().url()));
    }

    /** The rows that the released version stored. */
    List<StoredRow> rows(StoredData what) {
        return Objects.requireNonNull(rows.get(what));
    }

    /** A client without an account. */
    ApiClient anyone() {
        return anyone;
    }

    /** Signs in with a stored account. Keeps the session, because signing in takes long. */
    SignedIn signIn(String accountId) {
        return signedIn.computeIfAbsent(
                accountId,
                id ->
                        SignedIn.signIn(
                                anyone, row(StoredData.ACCOUNTS, id).text("email"), PASSWORD));
    }

    /** Reads from a space: without an account, or as its owner if the space is private. */
    Reply read(String spaceId, String path) {
        StoredRow space = row(StoredData.SPACES, spaceId);
        ApiClient reader =
                space.text("visibility").equals("PUBLIC")
                        ? anyone
                        : signIn(space.text("owner_id")).api();
        return reader.get(path).orFail();
    }

    /** Runs the verifier on a stored result, as the owner of its space. */
    void assertNotLogged(StoredRow result) {
        SignedIn owner = signIn(row(StoredData.SPACES, result.text("space_id")).text("owner_id"));
        Verifier.assertNotLogged(
                services.fleet().url(), result.text("proposal_id"), owner.accessToken());
    }

    @Override
    public void close() {
        services.close();
        backing.close();
    }

    private StoredRow row(StoredData what, String id) {
        return rows(what).stream()
                .filter(row -> row.text("id").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private void load(String version, Schema schema) throws IOException, SQLException {
        String name = "/released/%s/%s.sql.gz".formatted(version, schema.schemaName());
        try (InputStream dump = ReleasedPlatform.class.getResourceAsStream(name);
                Connection owner =
                        backing.primary()
                                .connect(
                                        SchemaRole.OWNER.accountIn(schema, backing.secrets()),
                                        schema.schemaName())) {
            if (dump == null) {
                throw new IOException("There is no test resource " + name);
            }
            Dump.load(dump, owner);
        }
    }

    /** Reads the rows before the services start, and then gives all accounts one password. */
    private void keepRows() throws SQLException {
        for (StoredData what : StoredData.values()) {
            rows.put(what, what.read(stores()));
        }
        try (Connection users = stores().primary(Schema.USERS);
                Statement statement = users.createStatement()) {
            statement.executeUpdate(SHARE_PASSWORD);
        }
    }
}
