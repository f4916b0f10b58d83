package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.userservice.BulkCalls;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Scope;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateAdjustments;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The exclusions and proxies with which the electorate of a meeting's vote is frozen. */
final class MeetingElectorateAdjustments implements ElectorateAdjustments {

    private final Box box;
    private final MeetingPart part;
    private final MeetingFloors floors;
    private final JournalFile journalFile;
    private final RegisterHash register;
    private BigInteger excludedWeight = BigInteger.ZERO;

    MeetingElectorateAdjustments(
            Box box,
            MeetingPart part,
            MeetingFloors floors,
            JournalFile journalFile,
            RegisterHash register) {
        this.box = box;
        this.part = part;
        this.floors = floors;
        this.journalFile = journalFile;
        this.register = register;
    }

    @Override
    public Optional<UUID> firstRound() {
        return floors.read(part.meetingId())
                .flatMap(floor -> floor.meeting().item(part.itemId()))
                .flatMap(item -> item.votes().stream().findFirst())
                .map(MeetingVote::proposalId);
    }

    /** Standing delegations count only by post: check-in cannot handle split or per-topic ones. */
    @Override
    public boolean takesStandingDelegations() {
        return part.form() == MeetingForm.POSTAL && box.rules().mostOwners() == 0;
    }

    @Override
    public ElectoratePage withoutExcluded(ElectoratePage page) {
        return new ElectoratePage(
                page.at(),
                page.entries().stream().filter(entry -> mayVote(entry.userId())).toList(),
                page.next(),
                page.weightDecimals(),
                page.weightUnit(),
                page.hasDelegations());
    }

    /** The proxies at the vote's start. An excluded member cannot be a proxy holder. */
    @Override
    public Map<UUID, List<Delegation>> proxies() {
        Map<UUID, UUID> proxies = journalFile.journal().proxiesAt(box.startsAt());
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

    /** Asks user-service to distinguish holders who have left from members without weight. */
    @Override
    public Set<UUID> voidProxies(Set<UUID> withWeight, ElectorateApi users) {
        Map<UUID, UUID> proxies = new HashMap<>(journalFile.journal().proxiesAt(box.startsAt()));
        proxies.values().removeAll(withWeight);
        Set<UUID> members =
                BulkCalls.of(
                                proxies.values(),
                                some -> users.registered(box.spaceId(), new IdsRequest(some)))
                        .stream()
                        .map(ElectorateApi.RegisterEntry::id)
                        .collect(Collectors.toSet());
        proxies.values().removeAll(members);
        return proxies.keySet();
    }

    @Override
    public void recordMembers(ElectoratePage inSpace, ElectoratePage inVote) {
        register.add(inSpace);
        excludedWeight =
                inVote.entries().stream()
                        .filter(entry -> !mayVote(entry.userId()))
                        .map(entry -> new BigInteger(entry.weight()))
                        .reduce(excludedWeight, BigInteger::add);
    }

    @Override
    public void recordInvitee(ElectorateApi.Invitee invitee) {
        register.add(invitee);
    }

    @Override
    public VoteRecord described(VoteRecord electorate) {
        return MeetingRecords.electorate(
                electorate, part.excluded(), journalFile.size(), excludedWeight, register.hash());
    }

    private boolean mayVote(UUID memberId) {
        return !part.excluded().contains(memberId);
    }
}
