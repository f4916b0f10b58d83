package com.rechain.dao.devstack.container;

/** Says when containers and their data are removed. */
public enum ContainerLifetime {
    /** Containers end with this JVM; their data stays until {@link Containers#deleteData}. */
    PERSISTENT,
    /** Containers and data end with this JVM. */
    TEMPORARY,
    /** Containers and data outlive the JVM, until the state folder's remove script is run. */
    SHARED
}
