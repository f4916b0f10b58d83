package com.rechain.dao.devstack.backing;

import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.process.ChildProcess;
import com.rechain.dao.devstack.process.ProcessSpec;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A backing server that is a child process. */
public class ProcessServer implements BackingServer {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    private final ChildProcess process;
    private final int port;
    private final BooleanSupplier readinessCheck;

    public ProcessServer(ProcessSpec spec, int port, BooleanSupplier readinessCheck) {
        this.process = new ChildProcess(spec);
        this.port = port;
        this.readinessCheck = readinessCheck;
    }

    @Override
    public String name() {
        return process.name();
    }

    @Override
    public int port() {
        return port;
    }

    public ChildProcess process() {
        return process;
    }

    @Override
    public boolean alive() {
        return process.alive();
    }

    @Override
    public void start() {
        if (!process.alive()) {
            Ports.requireFree(port, name());
            process.start();
        }
    }

    @Override
    public void awaitReady(Duration limit) {
        if (!Await.until(limit, this::ready)) {
            throw process.failure("was not ready within " + limit.toSeconds() + " s");
        }
    }

    @Override
    public void stop() {
        process.stop(STOP_TIMEOUT);
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void pause() {
        process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }

    private boolean ready() {
        if (!process.alive()) {
            throw process.failure(ChildProcess.ENDED);
        }
        return readinessCheck.getAsBoolean();
    }
}
