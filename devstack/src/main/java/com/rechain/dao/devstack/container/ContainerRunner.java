package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.backing.BackingServer;
import java.util.function.BooleanSupplier;

/** Runs the containers of a {@link ContainerBacking}: the Docker client, or Testcontainers. */
@FunctionalInterface
public interface ContainerRunner {
    /**
     * Creates the server without starting it.
     *
     * @param answers checks whether the server is ready
     */
    BackingServer server(ContainerSpec spec, Containers containers, BooleanSupplier answers);
}
