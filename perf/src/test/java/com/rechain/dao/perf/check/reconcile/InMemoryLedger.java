package com.rechain.dao.perf.check.reconcile;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A ledger in memory that a test fills. */
final class InMemoryLedger implements StoredWrites {
    final List<Revision> revisions = new ArrayList<>();
    final List<Account> accounts = new ArrayList<>();
    final List<Proposal> proposals = new ArrayList<>();
    final List<Ballot> ballots = new ArrayList<>();
    final Map<String, Map<String, Counter>> counters = new TreeMap<>();
    final List<File> files = new ArrayList<>();
    long usedBytes;
    Numbers numbers = new Numbers(0, 0, 0);

    @Override
    public List<Account> accounts(String prefix) {
        return accounts;
    }

    @Override
    public List<Proposal> proposals(String prefix) {
        return proposals;
    }

    @Override
    public List<Ballot> ballots(Collection<String> of) {
        return ballots;
    }

    @Override
    public List<Revision> revisions(String proposal) {
        return revisions;
    }

    @Override
    public Map<String, Counter> counters(String proposal) {
        return counters.getOrDefault(proposal, Map.of());
    }

    @Override
    public List<File> files(String space) {
        return files;
    }

    @Override
    public long usedBytes(String space) {
        return usedBytes;
    }

    @Override
    public Numbers numbers(String space) {
        return numbers;
    }
}
