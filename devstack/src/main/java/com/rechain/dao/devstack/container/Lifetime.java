package com.rechain.dao.devstack.container;

/** Says when containers and their data are removed. */
public enum Lifetime {
    /** The containers end with this JVM. Their data stay until {@link Containers#deleteData}. */
    PERSISTENT,
    /** Containers and data end with this JVM. */
    TEMPORARY,
    /** Both stay for later JVMs, until the script {@code remove} in the state folder is run. */
    SHARED
}
