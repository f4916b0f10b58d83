package com.rechain.dao.perf.check.reconcile;

import com.rechain.dao.perf.request.RequestLine;
import com.rechain.dao.perf.scenario.Scenario;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares acknowledged writes with the databases and the event log. A write without a clear
 * response may be stored or not; every other write must match its response.
 */
public final class Reconciler {
    private final StoredWrites ledger;
    private final List<Event> events;
    private final Mismatches mismatches = new Mismatches();

    public Reconciler(StoredWrites ledger, List<Event> events) {
        this.ledger = ledger;
        this.events = List.copyOf(events);
    }

    /**
     * Checks a run.
     *
     * @param prefix beginning of all names that the run created
     * @param space the space that the run used; if it uploaded files, no other run has used it
     * @param proposals the proposals that the run voted on
     */
    public Reconciliation compare(
            Scenario scenario,
            String prefix,
            String space,
            Collection<String> proposals,
            List<RequestLine> writes) {
        switch (scenario) {
            case REGISTRATION -> checkRegistrations(prefix, writes);
            case PROPOSAL -> checkProposals(prefix, space, writes);
            case VOTING, VISITS ->
                    new BallotComparison(ledger, mismatches, writes).compare(proposals, events);
            case UPLOAD -> checkFiles(space, writes);
            case RETRIEVAL -> mismatches.countChecked("writes", writes.size());
        }
        return mismatches.reconciliation();
    }

    private void checkRegistrations(String prefix, List<RequestLine> writes) {
        List<StoredWrites.Account> accounts = ledger.accounts(prefix);
        new WriteAudit("account", writes, mismatches).compare(accounts);
        requireOneEventEach(
                "user.registered.v1", accounts.stream().map(StoredWrites.Account::id).toList());
    }

    private void checkProposals(String prefix, String space, List<RequestLine> writes) {
        List<StoredWrites.Proposal> stored = ledger.proposals(prefix);
        Map<String, StoredWrites.Proposal> byId =
                stored.stream()
                        .collect(Collectors.toMap(StoredWrites.Proposal::id, Function.identity()));
        new WriteAudit("proposal", ofStep("draft", writes), mismatches).compare(stored);
        ofStep("publish", writes).forEach(write -> checkPublished(write, byId.get(write.id())));
        requireOneEventEach(
                "proposal.published.v1",
                stored.stream()
                        .filter(StoredWrites.Proposal::published)
                        .map(StoredWrites.Proposal::id)
                        .toList());
        StoredWrites.Numbers numbers = ledger.numbers(space);
        mismatches.require(
                numbers.last() == numbers.highest() && numbers.last() >= numbers.proposals(),
                "the space counts to number %d, its proposals to %d, and there are %d of them",
                numbers.last(),
                numbers.highest(),
                numbers.proposals());
    }

    private void checkPublished(RequestLine write, StoredWrites.@Nullable Proposal proposal) {
        boolean published = proposal != null && proposal.published();
        mismatches.require(
                published || !write.acknowledged(),
                "proposal %s was acknowledged as published and is not",
                write.id());
        mismatches.require(
                !published || !write.refused(),
                "proposal %s is published although that was refused with %d",
                write.id(),
                write.status());
    }

    private void checkFiles(String space, List<RequestLine> writes) {
        List<StoredWrites.File> files = ledger.files(space);
        new WriteAudit("file", writes, mismatches).compare(files);
        long bytes = files.stream().mapToLong(StoredWrites.File::bytes).sum();
        long counted = ledger.usedBytes(space);
        mismatches.require(
                counted == bytes,
                "the space counts %d bytes, and its files have %d",
                counted,
                bytes);
    }

    private static List<RequestLine> ofStep(String step, List<RequestLine> writes) {
        return writes.stream().filter(write -> write.step().equals(step)).toList();
    }

    private void requireOneEventEach(String type, Collection<String> effects) {
        EventCount.of(events, type).requireOnceEach(effects, mismatches);
    }
}
