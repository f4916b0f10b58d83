package com.rechain.dao.voting.meeting.sheet;

import static com.rechain.dao.voting.meeting.sheet.Tellers.assertInvalid;
import static com.rechain.dao.voting.meeting.sheet.Tellers.sheet;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;

import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The letters of a postal meeting are typed member by member. */
@QuarkusTest
class PaperLetterIT {

    FakeUserService users;
    FakeProposalService proposals;
    @Inject Votes votes;
    @Inject Tellers tellers;

    private Hall hall;
    private Proposal motion;
    private Proposal ranking;
    private VoterClient ada;
    private VoterClient ben;
    private VoterClient cem;

    @BeforeEach
    void threeMembers() {
        hall = new Hall(proposals, users.aSpace(), "POSTAL");
        ada = hall.member(3);
        ben = hall.member(2);
        cem = hall.member(4);
    }

    @Test
    void lettersCountUnlessTheMemberVotesOnlineLater() {
        open();
        letter(ada, 1, List.of(2, 1)).statusCode(200);
        letter(ben, 2, List.of(1)).statusCode(200);
        letter(cem, 1, List.of(3)).statusCode(200);
        hall.put(
                        hall.chair,
                        "/letters/" + cem.userId(),
                        Map.of("choices", List.of(Map.of("proposalId", ranking.id()))))
                .body("choices.choice", contains(1, null));
        ada.cast(motion, 2).then().statusCode(201);

        for (Proposal vote : List.of(motion, ranking)) {
            tellers.letEnd(vote);
            Tellers.confirm(hall, vote);
        }

        tellers.result(hall, motion)
                .body(
                        "result.scores.score",
                        contains("4", "5", "0"),
                        "result.eligible.present.voters",
                        equalTo("3"));
        tellers.result(hall, ranking).body("result.winners", contains(2));
        hall.get(hall.chair, "/letters/" + ada.userId())
                .body(
                        "choices.setAside",
                        contains(true, false),
                        "choices.editable",
                        contains(false, false));
        assertInvalid(letter(ben, 1, List.of(1)), "choices[0].proposalId", "sheet-closed");
        Tellers.verified(hall);
    }

    @Test
    void aBadOrRepeatedLetterChangesNoSheet() {
        open();
        letter(ada, 1, List.of(1)).statusCode(200);

        letter(ada, 1, List.of(1)).statusCode(200);
        letter(ben, 1, List.of(7))
                .statusCode(422)
                .body("errors.field", contains("choices[1].choice"));
        assertInvalid(
                letter(VoterClient.of(UUID.randomUUID()), 1, List.of(1)),
                "choices[0].proposalId",
                "electorate");
        hall.get(ben, "/letters/" + ada.userId()).statusCode(403);

        hall.get(hall.chair, sheet(motion)).body("version", equalTo(1));
    }

    @Test
    void aLetterReplacesOnlyTheRowThatItsTellerHasRead() {
        open();
        letter(ada, 1, List.of(1)).statusCode(200);

        assertInvalid(correct(2, Map.of()), "choices[0].proposalId", "letter-changed");
        correct(1, Map.of()).statusCode(200);
        correct(2, Map.of("choice", 1)).body("choices.choice", contains(2, List.of(1)));
    }

    @Test
    void anInviteeWhoIsAdmittedAfterTheEndHasALetterToo() {
        UUID invitation = hall.space.invitations().invite(7);
        open();
        List.of(motion, ranking).forEach(tellers::letEnd);
        VoterClient dora = VoterClient.of(UUID.randomUUID());
        hall.space.invitations().accept(invitation, dora.userId());

        letter(dora, 1, List.of(1)).statusCode(200);

        for (Proposal vote : List.of(motion, ranking)) {
            Tellers.confirm(hall, vote);
            tellers.result(hall, vote).body("paper.weight", equalTo("7"));
        }
        Tellers.verified(hall);
    }

    private ValidatableResponse correct(int option, Map<String, ?> read) {
        Map<String, ?> choice =
                Map.of("proposalId", motion.id(), "choice", option, "replaces", read);
        return hall.put(hall.chair, "/letters/" + ada.userId(), Map.of("choices", List.of(choice)));
    }

    private void open() {
        motion = hall.vote(hall.meeting.open(hall.motion()).toString());
        ranking =
                hall.vote(
                        hall.meeting
                                .open(Tellers.item(hall, SystemName.RANKED_CHOICE, "{}"))
                                .toString());
        for (Proposal vote : List.of(motion, ranking)) {
            hall.get(hall.chair, sheet(vote)).statusCode(200);
            votes.awaitElectorate(vote.id());
        }
    }

    private ValidatableResponse letter(VoterClient member, int option, List<Integer> ranks) {
        return hall.put(
                hall.secretary,
                "/letters/" + member.userId(),
                Map.of(
                        "choices",
                        List.of(
                                Map.of("proposalId", motion.id(), "choice", option),
                                Map.of("proposalId", ranking.id(), "choice", ranks))));
    }
}
