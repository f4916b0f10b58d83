package com.rechain.dao.e2e.released.backup;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.port.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** The local chain that a release read, saved beside its backup. */
final class RecordedChain {
    /** The only wallet that has an account in the backups. */
    static final Signer FOUNDER = Signer.demo(0);

    private RecordedChain() {}

    /** Prepares the chain without starting it. Empty if the backup has no token. */
    static Optional<Anvil> of(BackupFile backup, Path state) throws IOException {
        if (backup.rows("users.chain_token").isEmpty()) {
            return Optional.empty();
        }
        Path saved = backup.path().resolveSibling("chain.json.gz");
        Path folder = Files.createDirectories(state.resolve(Anvil.NAME));
        try (InputStream blocks = new GZIPInputStream(Files.newInputStream(saved))) {
            Files.copy(blocks, folder.resolve("state.json"));
        }
        return Optional.of(Anvil.persistent(state, Ports.free(1)[0]));
    }
}
