package com.rechain.dao.devstack.fleet;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.backing.Database;
import com.rechain.dao.devstack.backing.DatabaseAccount;
import com.rechain.dao.devstack.backing.ProcessServer;
import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.devstack.process.ProcessSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Servers with addresses that do not run. */
record AbsentBacking(Path folder) implements BackingServices {
    @Override
    public Database primary() {
        return new Database(at(1), new DatabaseAccount("root", ""));
    }

    @Override
    public Database replica() {
        return new Database(at(2), new DatabaseAccount("root", ""));
    }

    @Override
    public BackingServer redis() {
        return at(3);
    }

    @Override
    public BackingServer kafka() {
        return at(4);
    }

    @Override
    public Secrets secrets() {
        return Secrets.in(folder);
    }

    @Override
    public void start(Progress progress) {}

    @Override
    public void close() {}

    private ProcessServer at(int port) {
        ProcessSpec spec = new ProcessSpec("server", List.of("true"), Map.of(), folder, folder);
        return new ProcessServer(spec, port, () -> true);
    }
}
