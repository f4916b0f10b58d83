package com.rechain.dao.voting.meeting.desk;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.desk.journal.JournalAction;
import com.rechain.dao.voting.meeting.desk.journal.Latecomers;
import com.rechain.dao.voting.meeting.desk.journal.UncountedProxy;
import com.rechain.dao.voting.meeting.desk.journal.VotePeriod;
import com.rechain.dao.voting.meeting.register.MemberRegisterCache;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the views of a meeting's attendance, for the check-in desk and for a single member. */
@ApplicationScoped
class DeskViews {
    /** Limits the response size in large meetings. Older actions are in the journal view. */
    private static final int MAX_RECENT_ACTS = 200;

    private final MemberRegisterCache registers;
    private final Latecomers latecomers;

    DeskViews(MemberRegisterCache registers, Latecomers latecomers) {
        this.latecomers = latecomers;
        this.registers = registers;
    }

    DeskView desk(MeetingFloorState floor) {
        CheckInDeskState desk = floor.desk();
        return new DeskView(
                desk.size(),
                desk.present().stream().sorted().toList(),
                desk.proxies().stream().map(DeskView.DeskProxy::of).toList(),
                registers.attendance(floor),
                desk.corrections().stream().map(DeskView.DeskCorrection::of).toList(),
                recent(desk),
                VotePeriod.undecided(floor)
                        .map(vote ->
                                new DeskView.DeskLatecomers(
                                        vote.proposalId(), latecomers.find(desk, vote)))
                        .orElse(null));
    }

    private static List<DeskView.DeskLastAct> recent(CheckInDeskState desk) {
        Set<UUID> seen = new HashSet<>();
        return JournalAction.allOf(desk).reversed().stream()
                .filter(act -> seen.add(act.memberId()))
                .limit(MAX_RECENT_ACTS)
                .map(DeskView.DeskLastAct::of)
                .toList();
    }

    /**
     * A member's own view. It includes the names of their proxy partners, because the member list
     * may be hidden from them. Former members are left out.
     */
    MyFloorView mine(MeetingFloorState floor, UUID memberId) {
        CheckInDeskState desk = floor.desk();
        List<JournalEntry> proxies =
                desk.proxies().stream()
                        .filter(proxy -> parties(proxy).anyMatch(memberId::equals))
                        .toList();
        Map<UUID, ElectorateApi.RegisterEntry> people =
                registers.members(
                        floor.meeting().spaceId(),
                        Stream.concat(
                                        Stream.of(memberId),
                                        proxies.stream().flatMap(DeskViews::parties))
                                .toList());
        MyFloorView.ProxyPartner holder = null;
        List<MyFloorView.ProxyPartner> givers = new ArrayList<>();
        for (JournalEntry proxy : proxies) {
            if (proxy.holderId().equals(memberId)) {
                partner(people.get(proxy.line().memberId()), proxy).ifPresent(givers::add);
            } else {
                holder = partner(people.get(proxy.holderId()), proxy).orElse(null);
            }
        }
        ElectorateApi.RegisterEntry own = people.get(memberId);
        return new MyFloorView(
                desk.present().contains(memberId),
                own == null ? "0" : own.weight(),
                holder,
                givers,
                desk.size(),
                CheckInDeskState.bucketOf(memberId),
                UncountedProxy.of(floor, memberId, people.keySet()).orElse(null));
    }

    private static Stream<UUID> parties(JournalEntry proxy) {
        return Stream.of(proxy.line().memberId(), proxy.holderId());
    }

    private static Optional<MyFloorView.ProxyPartner> partner(
            ElectorateApi.@Nullable RegisterEntry person, JournalEntry proxy) {
        return Optional.ofNullable(person)
                .map(known ->
                        new MyFloorView.ProxyPartner(
                                known.id(), known.name(), known.weight(), !proxy.isPending()));
    }
}
