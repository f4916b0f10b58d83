package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.voting.box.electorate.store.Voter;
import java.util.List;

/** Receives the rows of an electorate in batches. Each method throws if the lease is lost. */
public interface ElectorateSink {
    /** Renews the lease. Call it before each request to user-service. */
    void keepLease();

    /** Writes flows, which may come in any order. */
    void writeFlows(List<NumberedFlow> flows);

    /** Writes the next voters, which must be sorted by id. */
    void writeVoters(List<Voter> voters);
}
