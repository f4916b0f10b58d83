package com.rechain.dao.user.spaces.members.invitation.validity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations.Entry;
import com.rechain.dao.user.spaces.members.invitation.sending.InviteeStatus;
import com.rechain.dao.user.support.FreshReads;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What admins and lists are told about ended invitations, also about those of earlier versions. */
@QuarkusTest
class InvitationEndingsIT {
    private static final String SET_ROLE =
            "UPDATE membership SET role = ? WHERE space_id = ? AND account_id = ?";

    @Inject Stage stage;
    @Inject InvitationSweep sweep;

    private RealSpace space;

    @BeforeEach
    void aSpace() {
        space = new RealSpace(stage);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "INVITE_HANDLE SENDER_TO_ADMIN, REVOKED, SENDER_LOST_ROLE",
        "CONFIRM INVITE_ADDRESS ADMIT, ACCEPTED, JOINED_OTHERWISE",
        "CONFIRM INVITE_ADDRESS BAN, REVOKED, BANNED",
        "CONFIRM INVITE_HANDLE INVITE_ADDRESS TAKE_BACK, REVOKED, REPLACED",
        "INVITE_ADDRESS ADMIT LEAVE CONFIRM, REVOKED, MEMBERSHIP_ENDED",
        "INVITE_ADDRESS INVITE_HANDLE DECLINE CONFIRM, DECLINED, DECLINED_ANOTHER",
        "INVITE_ADDRESS TAKE_BACK, REVOKED,",
    })
    void adminsSeeWhyItHasEndedAndItIsNotCounted(
            String steps, String state, @Nullable String reason) {
        take(steps);

        JsonPath page = read("/invitations");
        Map<String, Object> shown =
                page.getMap(
                        "items.find { it.id == '%s' }"
                                .formatted(space.invitations().getFirst().id()));
        assertThat(shown).containsEntry("state", state);
        assertThat(shown.get("endReason")).isEqualTo(reason);
        assertThat(shown.keySet()).filteredOn(Set.of("userId", "email")::contains).hasSize(1);
        assertThat(page.getInt("counts.pending")).as("the open link").isOne();
        assertThat(read("/electorate").getInt("invitees")).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "CONFIRM, NEW",
        "LIST TAKE_BACK, NEW",
        "LIST, SAME_OFFER",
        "CONFIRM INVITE_HANDLE, OTHER_OFFER",
        "INVITE_HANDLE, NEW",
        "CONFIRM ADMIT, MEMBER",
        "LIST ACCEPT, MEMBER",
        "NEW_ADDRESS LIST ACCEPT, JOINED_UNDER_OTHER_ADDRESS",
        "CONFIRM INVITE_HANDLE DECLINE, DECLINED",
        "CONFIRM LIST DECLINE NEW_ADDRESS, DECLINED",
        "NEW_ADDRESS LIST ACCEPT LEAVE, LEFT",
        "NEW_ADDRESS LIST ACCEPT REMOVE, REMOVED",
        "CONFIRM ADMIT REMOVE INVITE_HANDLE, REMOVED",
        "CONFIRM BAN, BANNED",
        "NEW_ADDRESS LIST ACCEPT BAN, BANNED",
    })
    void aListKnowsWhereAnAddressStands(String steps, InviteeStatus status) {
        take(steps);
        List<Invitation> before = space.invitations();

        assertThat(stage.lists.preview(space.id, List.of(space.listEntry())))
                .containsExactly(status);

        assertThat(space.invitations()).isEqualTo(before);
        take("LIST");
        assertThat(space.invitations()).hasSize(before.size() + (status.isSent() ? 1 : 0));
    }

    @Test
    void aLongListNamesOnePersonByAddressAndByAccount() {
        take("CONFIRM");
        InvitationOffer offer = space.listEntry().offer();
        List<Entry> entries = new ArrayList<>(List.of(space.listEntry()));
        for (int i = 0; i < 9_998; i++) {
            entries.add(
                    new Entry(
                            Invitee.Address.of(Stage.address(space.guest.handle() + "-" + i)),
                            offer));
        }
        entries.add(new Entry(new Invitee.Account(space.guest.id()), offer));

        List<InviteeStatus> statuses = stage.lists.preview(space.id, entries);

        assertThat(statuses).hasSize(10_000).endsWith(InviteeStatus.REPEATED);
        assertThat(statuses.subList(0, 9_999)).containsOnly(InviteeStatus.NEW);
    }

    @Test
    void theSameOfferByAddressDoesNotAnswerWithTheAccount() {
        take("CONFIRM INVITE_HANDLE");

        JsonNode sent =
                stage.call(
                        space.owner,
                        "POST",
                        "/spaces/" + space.id + "/invitations",
                        Map.of("email", space.guest.email().text(), "role", "ADMIN"));

        assertThat(sent.path("kind").asText()).isEqualTo("ADDRESS");
        assertThat(sent.has("userId")).isFalse();
        assertThat(states()).containsExactly(InvitationState.REVOKED, InvitationState.PENDING);
    }

    @Test
    void whoJoinsInAnotherWayGetsTheVoteOfTheirInvitation() {
        take("INVITE_HANDLE ADMIT");

        assertThat(
                        stage.internal("GET", "/memberships?userId=" + space.guest.id())
                                .at("/0/invitationId")
                                .asText())
                .isEqualTo(space.invitations().getFirst().id().toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ACCEPT", "RESEND", "RESTORE_SENDER ACCEPT", "OPEN_LINK"})
    void theInvitationOfASenderWhomAnEarlierVersionHasDemotedEnds(String steps) {
        take("INVITE_HANDLE");
        stage.update(SET_ROLE, SpaceRole.MEMBER, space.id, space.sender.id());

        take(steps + " ACCEPT");

        assertThat(states()).containsExactly(InvitationState.REVOKED);
        assertThat(space.role()).isEmpty();
    }

    @Test
    void sendingAllAgainLeavesOutWhatHasEnded() {
        take("INVITE_HANDLE INVITE_ADDRESS");
        stage.update(SET_ROLE, SpaceRole.MEMBER, space.id, space.sender.id());
        space.anHourPasses();

        JsonNode answer =
                stage.call(
                        space.owner,
                        "POST",
                        "/spaces/" + space.id + "/invitations/resend",
                        Map.of());

        assertThat(answer.path("sent").asInt()).isOne();
        assertThat(states()).containsExactly(InvitationState.REVOKED, InvitationState.PENDING);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "CONFIRM INVITE_ADDRESS ADMIT, ACCEPTED",
        "CONFIRM INVITE_ADDRESS BAN, REVOKED",
        "CONFIRM INVITE_ADDRESS ADMIT LEAVE, REVOKED",
        "CONFIRM INVITE_HANDLE INVITE_ADDRESS, REVOKED",
        "INVITE_HANDLE SENDER_TO_MEMBER, REVOKED",
        "INVITE_HANDLE, PENDING",
    })
    void theSweepEndsWhatAnEarlierVersionHasKeptPending(String steps, InvitationState state) {
        take(steps);
        stage.update(
                "UPDATE invitation SET state = 'PENDING', end_reason = NULL, answered_by = NULL WHERE space_id = ?",
                space.id);

        sweep.sweep();

        assertThat(states().getFirst()).isEqualTo(state);
    }

    @Test
    void theMigrationEndsASecondInvitationOfAMemberWithAnotherAddress() throws IOException {
        take("NEW_ADDRESS LIST ACCEPT INVITE_ADDRESS");
        RealSpace other = new RealSpace(stage);
        Stream.of(Step.NEW_ADDRESS, Step.LIST, Step.ACCEPT, Step.LEAVE, Step.INVITE_ADDRESS)
                .forEach(other::take);
        String script =
                Files.readString(
                        Path.of(
                                "src/main/resources/db/migration/V29__note_why_invitations_end.sql"));

        stage.update(script.substring(script.indexOf("UPDATE invitation")));

        assertThat(states()).containsExactly(InvitationState.ACCEPTED, InvitationState.REVOKED);
        assertThat(other.invitations().getLast().state()).isEqualTo(InvitationState.PENDING);
    }

    private void take(String steps) {
        Pattern.compile(" ").splitAsStream(steps).map(Step::valueOf).forEach(space::take);
    }

    private List<InvitationState> states() {
        return space.invitations().stream().map(Invitation::state).toList();
    }

    private JsonPath read(String path) {
        return FreshReads.fresh(
                        RestAssured.given()
                                .header("Authorization", "Bearer " + space.owner.token()))
                .get("/api/v1/spaces/" + space.id + path)
                .jsonPath();
    }
}
