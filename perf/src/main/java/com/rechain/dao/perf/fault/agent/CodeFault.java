package com.rechain.dao.perf.fault.agent;

/** A fault in the code of a service, and the method that gets it. */
public enum CodeFault {
    /** For every ballot in a list, one more statement. */
    N_PLUS_ONE("com/rechain/dao/voting/casting/stored/BallotReads", "listed", "nPlusOne"),
    /** For every proposal that is read, some milliseconds of useless CPU work. */
    CPU_BURN("com/rechain/dao/proposal/search/ProposalReadResource", "get", "burn"),
    /** For every proposal that is read, megabytes of garbage. */
    ALLOCATION_STORM("com/rechain/dao/proposal/search/ProposalReadResource", "get", "allocate"),
    /** For every proposal that is read, an object that is never released. */
    LEAK("com/rechain/dao/proposal/search/ProposalReadResource", "get", "leak"),
    /** For every proposal that is read, a wait. */
    DELAY("com/rechain/dao/proposal/search/ProposalReadResource", "get", "delay");

    private final String type;
    private final String method;
    private final String hook;

    CodeFault(String type, String method, String hook) {
        this.type = type;
        this.method = method;
        this.hook = hook;
    }

    /** The class that gets the fault, as the JVM writes its name. */
    public String type() {
        return type;
    }

    /** The methods of that class that run the fault first. */
    public String method() {
        return method;
    }

    /** The method of {@link CodeFaultHooks} that is called. */
    String hook() {
        return hook;
    }
}
