package com.rechain.dao.voting.meeting.vote;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.userservice.ElectorateApi.Acceptance;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.ElectoratePage;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Entry;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.Invitee;
import com.rechain.dao.tally.json.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RegisterHashTest {
    private static final UUID MEETING = new UUID(0, 1);
    private static final UUID ADA = new UUID(0, 2);
    private static final UUID BEN = new UUID(0, 3);
    private static final UUID REPLACED = new UUID(0, 4);
    private static final UUID INVITATION = new UUID(0, 5);

    private final String withBenInvited =
            hash(List.of(), 0, Map.of(ADA, "1"), invitee(INVITATION, "2"));

    @Test
    void acceptingAnInvitationAndOtherDecimalsAreNoChange() {
        List<Acceptance> accepted =
                List.of(
                        new Acceptance(INVITATION, BEN, false, null),
                        new Acceptance(REPLACED, BEN, true, null));

        assertThat(hash(accepted, 0, Map.of(ADA, "1", BEN, "2"))).isEqualTo(withBenInvited);
        assertThat(hash(accepted, 2, Map.of(ADA, "100", BEN, "200"))).isEqualTo(withBenInvited);
    }

    @Test
    void otherPeopleWeightsAndInvitationsAreAChange() {
        assertThat(
                        List.of(
                                withBenInvited,
                                hash(List.of(), 0, Map.of(ADA, "1")),
                                hash(List.of(), 0, Map.of(ADA, "1", BEN, "2")),
                                hash(List.of(), 0, Map.of(ADA, "2"), invitee(INVITATION, "1")),
                                hash(List.of(), 0, Map.of(ADA, "1"), invitee(REPLACED, "2")),
                                hash(
                                        List.of(new Acceptance(INVITATION, BEN, false, null)),
                                        0,
                                        Map.of(ADA, "1", BEN, "3"))))
                .doesNotHaveDuplicates();
    }

    private static Invitee invitee(UUID invitationId, String weight) {
        return new Invitee(List.of(invitationId), weight, 0);
    }

    private static String hash(
            List<Acceptance> accepted,
            int decimals,
            Map<UUID, String> members,
            Invitee... invitees) {
        RegisterHash register = new RegisterHash(MEETING, accepted, Sha256::hex);
        members.forEach((id, weight) ->
                register.add(
                        new ElectoratePage(
                                Instant.EPOCH,
                                List.of(new Entry(id, weight)),
                                null,
                                decimals,
                                null,
                                false)));
        List.of(invitees).forEach(register::add);
        return register.hash();
    }
}
