package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.voting.box.electorate.store.Voter;
import java.util.List;

/** Takes the rows of an electorate, part by part. Each method throws if the lease is lost. */
public interface ElectorateSink {
    /** Renews the lease. Call it before each request to user-service. */
    void keepLease();

    /** Takes flows in any order. */
    void writeFlows(List<NumberedFlow> flows);

    /** Takes the next voters, sorted by id. */
    void writeVoters(List<Voter> voters);
}
