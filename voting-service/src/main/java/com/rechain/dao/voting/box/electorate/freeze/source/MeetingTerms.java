package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The exclusions and proxies with which the electorate of a meeting's vote is frozen. */
record MeetingTerms(Box box, MeetingPart part, JournalFile file, RegisterHash register) {
    private static final int IDS_AT_ONCE = 1_000;

    /**
     * Standing delegations may be split or by topic, so the desk of a live meeting could not count
     * them.
     */
    boolean takesStandingDelegations() {
        return part.form() == MeetingForm.POSTAL && box.rules().mostOwners() == 0;
    }

    ElectorateApi.ElectoratePage withoutExcluded(ElectorateApi.ElectoratePage page) {
        return new ElectorateApi.ElectoratePage(
                page.at(),
                page.entries().stream().filter(entry -> mayVote(entry.userId())).toList(),
                page.next(),
                page.weightDecimals(),
                page.weightUnit(),
                page.hasDelegations());
    }

    /** The proxies at the vote's start, by giver. An excluded member holds none. */
    Map<UUID, List<Delegation>> proxies() {
        Map<UUID, UUID> proxies = file.journal().proxiesAt(box.startsAt());
        Scope scope = new Scope.Proposal(box.proposalId());
        return proxies.entrySet().stream()
                .filter(proxy -> mayVote(proxy.getValue()))
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                proxy ->
                                        List.of(
                                                new Delegation(
                                                        proxy.getKey(),
                                                        proxy.getValue(),
                                                        scope,
                                                        Delegation.WHOLE))));
    }

    /**
     * The givers whose holder has left the space. Only user-service can tell such a holder from a
     * member without weight.
     */
    Set<UUID> giversWithoutHolder(Set<UUID> withWeight, ElectorateApi users) {
        Map<UUID, UUID> proxies = new HashMap<>(file.journal().proxiesAt(box.startsAt()));
        proxies.values().removeAll(withWeight);
        Set<UUID> members =
                proxies.values().stream()
                        .distinct()
                        .gather(Gatherers.windowFixed(IDS_AT_ONCE))
                        .flatMap(some ->
                                users.registered(box.spaceId(), new IdsRequest(some)).stream())
                        .map(ElectorateApi.RegisterEntry::id)
                        .collect(Collectors.toSet());
        proxies.values().removeAll(members);
        return proxies.keySet();
    }

    BigInteger excludedWeight(ElectorateApi.ElectoratePage page) {
        return page.entries().stream()
                .filter(entry -> !mayVote(entry.userId()))
                .map(entry -> new BigInteger(entry.weight()))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    VoteRecord addTo(VoteRecord electorate, BigInteger excludedWeight) {
        return MeetingRecords.electorate(
                electorate, part.excluded(), file.size(), excludedWeight, register.hash());
    }

    private boolean mayVote(UUID memberId) {
        return !part.excluded().contains(memberId);
    }
}
