package com.rechain.dao.voting.meeting.vote;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateAdjustments;
import com.rechain.dao.voting.box.electorate.freeze.source.ElectorateSource;
import com.rechain.dao.voting.box.electorate.freeze.source.MemberSource;
import com.rechain.dao.voting.box.electorate.freeze.source.WeightSource;
import com.rechain.dao.voting.box.kind.ForVoteKind;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.MeetingFloors;
import com.rechain.dao.voting.box.meeting.MeetingKind;
import com.rechain.dao.voting.log.LogSigner;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Supplies the weights of a meeting's vote: the members', with proxies and exclusions. */
@ApplicationScoped
@ForVoteKind(MeetingKind.class)
class MeetingWeights implements WeightSource {
    private final ElectorateApi users;
    private final MeetingFloors floors;
    private final LogSigner signer;

    MeetingWeights(@RestClient ElectorateApi users, MeetingFloors floors, LogSigner signer) {
        this.users = users;
        this.floors = floors;
        this.signer = signer;
    }

    @Override
    public ElectorateSource open(FreezeLease lease, Box box, int pageSize) {
        MeetingPart part = Objects.requireNonNull(box.meeting());
        MeetingFloorState floor = floors.read(part.meetingId()).orElseThrow();
        Instant noticedAt = floor.meeting().step(MeetingStep.StepKind.NOTICE).orElseThrow().at();
        RegisterHash register =
                new RegisterHash(
                        floor.id(),
                        users.acceptances(box.spaceId(), noticedAt.toString()),
                        signer::keyedHash);
        ElectorateAdjustments terms =
                new MeetingElectorateAdjustments(box, part, floors, floor.desk().file(), register);
        return new MemberSource(users, lease, box, terms, pageSize);
    }
}
