package com.rechain.dao.perf.fault.agent;

/** A fault that the agent injects into a service, with its target class and method. */
public enum CodeFault {
    /** Sends one extra SQL statement for every ballot in a list. */
    N_PLUS_ONE("com/rechain/dao/voting/casting/stored/BallotReads", "readRow", "nPlusOne"),
    /** Wastes some milliseconds of CPU on every read of a proposal. */
    CPU_BURN("com/rechain/dao/proposal/search/ProposalReadResource", "get", "burn"),
    /** Allocates megabytes of garbage on every read of a proposal. */
    ALLOCATION_STORM("com/rechain/dao/proposal/search/ProposalReadResource", "get", "allocate"),
    /** Leaks an object on every read of a proposal. */
    LEAK("com/rechain/dao/proposal/search/ProposalReadResource", "get", "leak"),
    /** Sleeps on every read of a proposal. */
    DELAY("com/rechain/dao/proposal/search/ProposalReadResource", "get", "delay");

    private final String type;
    private final String method;
    private final String hook;

    CodeFault(String type, String method, String hook) {
        this.type = type;
        this.method = method;
        this.hook = hook;
    }

    /** The target class, by its internal JVM name (with slashes). */
    public String type() {
        return type;
    }

    /** The name of the target methods, which call the hook on entry. */
    public String method() {
        return method;
    }

    /** The method of {@link CodeFaultHooks} that is called. */
    String hook() {
        return hook;
    }
}
