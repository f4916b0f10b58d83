package com.rechain.dao.devstack.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.demo.ProposalScript.IdenticalBallots;
import com.rechain.dao.devstack.demo.SpaceScript.Member;
import com.rechain.dao.devstack.demo.VoterRotation.Ballot;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The votes of the demo keep the rules of their voting systems, and end as the script says. */
class DemoBallotsTest {
    private static final DemoScript SCRIPT = DemoScript.shipped();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A vote in a space. */
    record Vote(SpaceScript space, ProposalScript proposal) {
        SystemName system() {
            return Arrays.stream(SystemName.values())
                    .filter(name -> name.code().equals(proposal.system()))
                    .findFirst()
                    .orElseThrow();
        }

        Rules rules() {
            return Rules.parseWithDefaults(system(), JSON.valueToTree(proposal.rules()))
                    .orElseThrow();
        }

        /** Basic and optimistic votes have fixed choices, which the script leaves out. */
        int options() {
            int fixed = rules().provisions().veto() == null ? 3 : 4;
            return proposal.choices().isEmpty() ? fixed : proposal.choices().size();
        }

        List<Ballot> ballots() {
            return VoterRotation.assignBallots(SCRIPT, space, proposal);
        }

        /** The own weight of a voter, and what others have given to them. */
        BigInteger weight(String voter) {
            return space.delegations().stream()
                    .filter(given -> given.to().equals(voter))
                    .filter(given ->
                            given.topic() == null || proposal.labels().contains(given.topic()))
                    .map(given -> ownWeight(given.from()))
                    .reduce(ownWeight(voter), BigInteger::add);
        }

        private BigInteger ownWeight(String handle) {
            return space.roster().stream()
                    .filter(member -> member.handle().equals(handle))
                    .map(member -> new BigInteger(member.weight()))
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public String toString() {
            return proposal.title();
        }
    }

    static Stream<Vote> votes() {
        return SCRIPT.spaces().stream()
                .flatMap(space ->
                        space.proposals().stream().map(proposal -> new Vote(space, proposal)));
    }

    static Stream<Vote> decided() {
        return votes().filter(vote -> vote.proposal().endsSoon());
    }

    @Test
    void everyVotingSystemIsShown() {
        assertThat(votes().map(Vote::system)).contains(SystemName.values());
    }

    @ParameterizedTest
    @MethodSource("votes")
    void everyBallotIsValid(Vote vote) {
        VotingSystem system = VotingSystem.of(vote.system());

        assertThat(system.checkOptions(vote.options(), vote.rules()))
                .isInstanceOf(Parsed.Accepted.class);
        for (IdenticalBallots equal : vote.proposal().ballots()) {
            assertThat(system.check(JSON.valueToTree(equal.choice()), vote.options(), vote.rules()))
                    .isInstanceOf(BallotCheck.Valid.class);
        }
    }

    @ParameterizedTest
    @MethodSource("votes")
    void everyBallotHasItsVoter(Vote vote) {
        int wanted =
                vote.proposal().ballots().stream()
                        .mapToInt(equal -> Math.max(1, equal.count()))
                        .sum();

        assertThat(vote.ballots()).hasSize(wanted);
        assertThat(vote.ballots())
                .extracting(Ballot::voter)
                .doesNotHaveDuplicates()
                .isSubsetOf(vote.space().roster().stream().map(Member::handle).toList());
    }

    @ParameterizedTest
    @MethodSource("decided")
    void aVoteEndsAsTheScriptSays(Vote vote) {
        VotingSystem system = VotingSystem.of(vote.system());
        Tally tally = system.emptyTally(vote.options());
        for (Ballot ballot : vote.ballots()) {
            if (system.check(JSON.valueToTree(ballot.choice()), vote.options(), vote.rules())
                    instanceof BallotCheck.Valid(var choice)) {
                tally.add(choice, vote.weight(ballot.voter()));
            }
        }

        Decision decision = system.decide(tally, vote.options(), vote.rules(), eligible(vote));

        assertThat(decision.verdict()).hasToString(vote.proposal().outcome());
    }

    private static Eligible eligible(Vote vote) {
        List<Member> members = vote.space().roster();
        BigInteger weight =
                members.stream()
                        .map(member -> new BigInteger(member.weight()))
                        .reduce(BigInteger.ZERO, BigInteger::add);
        return new Eligible(weight, members.size());
    }
}
