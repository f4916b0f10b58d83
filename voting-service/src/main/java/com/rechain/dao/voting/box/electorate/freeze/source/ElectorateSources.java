package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.token.TokenReadingsApi;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.EntriesQuestion;
import com.rechain.dao.platform.domain.token.TokenReadingsApi.HolderPage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.userservice.SpacesApi;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.electorate.freeze.lease.Lease;
import com.rechain.dao.voting.box.meeting.FloorState;
import com.rechain.dao.voting.box.meeting.Floors;
import com.rechain.dao.voting.log.LogSigner;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Chooses the source of a vote by its rules. */
@ApplicationScoped
public class ElectorateSources {
    private final ElectorateApi members;
    private final TokenReadingsApi readings;
    private final SpacesApi spaces;
    private final Floors floors;
    private final LogSigner signer;
    private final Primary primary;

    ElectorateSources(
            @RestClient ElectorateApi members,
            @RestClient TokenReadingsApi readings,
            @RestClient SpacesApi spaces,
            Floors floors,
            LogSigner signer,
            Primary primary) {
        this.primary = primary;
        this.members = members;
        this.readings = readings;
        this.spaces = spaces;
        this.floors = floors;
        this.signer = signer;
    }

    /** Reads the first page of the source, so it throws if user-service cannot serve it yet. */
    public ElectorateSource open(Lease lease, Box box, int pageSize) {
        TokenRule token = box.rules().token();
        if (token == null) {
            return new MemberSource(
                    members, lease, box, meetingTerms(box), () -> occasion(box), pageSize);
        }
        HolderPage first = page(token, box, null, pageSize);
        return new HolderSource(
                token,
                spaces.space(box.spaceId()).weightUnit(),
                first,
                after -> page(token, box, after, pageSize),
                HolderSource.Limits.USUAL);
    }

    /**
     * A second round or a repeat begins at once, so members cannot delegate for it. It takes the
     * delegations for its first vote, as they stand at its own start.
     */
    private Occasion occasion(Box box) {
        MeetingPart part = box.meeting();
        Optional<UUID> first =
                part == null
                        ? primary.call(connection -> BoxRows.runoffOf(connection, box.proposalId()))
                        : floors.read(part.meetingId())
                                .flatMap(floor -> floor.meeting().item(part.itemId()))
                                .flatMap(item -> item.votes().stream().findFirst())
                                .map(MeetingVote::proposalId);
        return new Occasion(first.orElse(box.proposalId()), box.labels());
    }

    private HolderPage page(TokenRule token, Box box, @Nullable UUID after, int size) {
        return readings.entries(
                new EntriesQuestion(
                        token.toJson(), box.startsAt(), box.scheduledEnd(), after, size));
    }

    private @Nullable MeetingTerms meetingTerms(Box box) {
        MeetingPart part = box.meeting();
        if (part == null) {
            return null;
        }
        FloorState floor = floors.read(part.meetingId()).orElseThrow();
        Instant noticedAt = floor.meeting().step(MeetingStep.StepKind.NOTICE).orElseThrow().at();
        RegisterHash register =
                new RegisterHash(
                        floor.id(),
                        members.acceptances(box.spaceId(), noticedAt.toString()),
                        signer::keyedHash);
        return new MeetingTerms(box, part, floor.desk().file(), register);
    }
}
