package com.rechain.dao.devstack.demo;

import com.rechain.dao.devstack.demo.ProposalScript.IdenticalBallots;
import com.rechain.dao.devstack.demo.SpaceScript.Delegation;
import com.rechain.dao.devstack.demo.SpaceScript.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members of a demo space cast the ballots on a proposal. The script names some
 * voters. The others rotate, so that different people vote on each proposal. Members who have
 * delegated do not vote.
 */
public final class VoterRotation {
    /** How many members the rotation advances with each proposal. */
    private static final int STEP = 7;

    private VoterRotation() {}

    /** A ballot of one member. */
    public record Ballot(String voter, Object choice, @Nullable String reason) {}

    /**
     * The ballots on a proposal of {@code space}. There are fewer than the script has if the space
     * has too few members.
     */
    public static List<Ballot> assignBallots(
            DemoScript script, SpaceScript space, ProposalScript proposal) {
        Iterator<String> others = votersInRotation(script, space, proposal).iterator();
        List<Ballot> ballots = new ArrayList<>();
        for (IdenticalBallots group : proposal.ballots()) {
            if (group.by() != null) {
                ballots.add(new Ballot(group.by(), group.choice(), group.reason()));
                continue;
            }
            for (int n = 0; n < Math.max(1, group.count()) && others.hasNext(); n++) {
                ballots.add(new Ballot(others.next(), group.choice(), group.reason()));
            }
        }
        return ballots;
    }

    private static List<String> votersInRotation(
            DemoScript script, SpaceScript space, ProposalScript proposal) {
        List<String> members =
                new ArrayList<>(space.roster().stream().map(Member::handle).toList());
        members.removeAll(space.delegations().stream().map(Delegation::from).toList());
        members.removeAll(namedVoters(proposal));
        List<String> signIn = script.signIn().handles();
        List<String> rotation =
                new ArrayList<>(members.stream().filter(one -> !signIn.contains(one)).toList());
        Collections.rotate(rotation, -STEP * space.proposals().indexOf(proposal));
        if (proposal.endsSoon()) {
            members.retainAll(signIn);
            rotation.addAll(0, members);
        }
        return rotation;
    }

    private static List<String> namedVoters(ProposalScript proposal) {
        return proposal.ballots().stream().flatMap(group -> Stream.ofNullable(group.by())).toList();
    }
}
