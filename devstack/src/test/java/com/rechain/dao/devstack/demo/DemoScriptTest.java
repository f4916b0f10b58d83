package com.rechain.dao.devstack.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.demo.DemoScript.Person;
import com.rechain.dao.devstack.demo.ProposalScript.Comment;
import com.rechain.dao.devstack.demo.SpaceScript.Member;
import com.rechain.dao.devstack.demo.SpaceScript.MembershipMessage;
import com.rechain.dao.devstack.demo.picture.Drawing;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The demo data respect the limits of the API, and name only people who are there. */
class DemoScriptTest {
    private static final DemoScript SCRIPT = DemoScript.shipped();

    static List<SpaceScript> spaces() {
        return SCRIPT.spaces();
    }

    @Test
    void allPeopleCanRegister() {
        assertThat(SCRIPT.people()).extracting(Person::handle).doesNotHaveDuplicates();
        assertThat(SCRIPT.people()).extracting(Person::displayName).doesNotHaveDuplicates();
        assertThat(SCRIPT.people())
                .allSatisfy(person -> {
                    assertThat(person.handle()).matches("[a-z0-9_-]{3,32}");
                    assertThat(person.displayName()).hasSizeBetween(1, 100);
                });
        assertThat(SCRIPT.password()).hasSizeBetween(15, 128);
    }

    @Test
    void thoseWhoAreNamedAtTheStartCanDoWhatIsSaidOfThem() {
        SpaceScript first = SCRIPT.spaces().getFirst();

        assertThat(role(first, SCRIPT.signIn().admin())).isEqualTo("OWNER");
        assertThat(role(first, SCRIPT.signIn().member())).isEqualTo("MEMBER");
        assertThat(SCRIPT.people())
                .extracting(Person::handle)
                .containsAll(SCRIPT.signIn().handles());
    }

    @Test
    void votesAwaitThoseWhoAreNamedAtTheStart() {
        List<String> named = SCRIPT.signIn().handles();

        for (SpaceScript space : spaces()) {
            for (ProposalScript proposal : space.proposals()) {
                if (!proposal.endsSoon()) {
                    assertThat(VoterRotation.assignBallots(SCRIPT, space, proposal))
                            .as(proposal.title())
                            .noneMatch(ballot -> named.contains(ballot.voter()));
                }
            }
        }
    }

    @Test
    void theFirstSpaceHasOpenScheduledAndDecidedVotes() {
        List<ProposalScript> proposals = SCRIPT.firstSpaceOnly().spaces().getFirst().proposals();

        assertThat(proposals).filteredOn(ProposalScript::endsSoon).hasSizeGreaterThan(2);
        assertThat(proposals)
                .filteredOn(proposal -> proposal.untilStart().isPositive())
                .isNotEmpty()
                .allSatisfy(proposal -> assertThat(proposal.ballots()).isEmpty());
        assertThat(proposals)
                .filteredOn(proposal -> !proposal.endsSoon())
                .hasSizeGreaterThan(3)
                .allSatisfy(proposal ->
                        assertThat(proposal.votingPeriod())
                                .isGreaterThanOrEqualTo(Duration.ofDays(2)));
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void aSpaceHasMembersWithARoleAndAWeight(SpaceScript space) {
        List<String> handles = handles(space);

        assertThat(space.slug()).matches("[a-z0-9-]{3,48}");
        assertThat(space.name()).hasSizeBetween(1, 100);
        assertThat(handles).doesNotHaveDuplicates();
        assertThat(SCRIPT.people()).extracting(Person::handle).containsAll(handles);
        assertThat(space.roster().getFirst().role()).isEqualTo("OWNER");
        assertThat(space.roster())
                .allSatisfy(member -> assertThat(new BigInteger(member.weight())).isPositive());
        assertThat(Stream.of(space.invitations(), space.joinRequests()).flatMap(List::stream))
                .extracting(MembershipMessage::handle)
                .doesNotContainAnyElementsOf(handles);
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void everyPictureIsDrawn(SpaceScript space) {
        Stream<String> ofSpace = Stream.of(space.logo(), space.cover()).filter(Objects::nonNull);
        Stream<String> ofProposals =
                space.proposals().stream()
                        .flatMap(proposal -> DemoPictures.namesIn(proposal.body()).stream());

        assertThat(Stream.concat(ofSpace, ofProposals))
                .allSatisfy(name -> assertThat(Drawing.named(name)).isPresent());
    }

    @Test
    void theFirstSpaceShowsItsPictures() {
        SpaceScript first = SCRIPT.spaces().getFirst();

        assertThat(first.logo()).isNotNull();
        assertThat(first.cover()).isNotNull();
        assertThat(first.proposals())
                .filteredOn(ProposalScript::hasPictures)
                .isNotEmpty()
                .noneMatch(ProposalScript::endsSoon);
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void weightIsGivenToMembersWhoKeepIt(SpaceScript space) {
        List<String> givers =
                space.delegations().stream().map(SpaceScript.Delegation::from).toList();

        assertThat(givers).isSubsetOf(handles(space));
        assertThat(space.delegations())
                .extracting(SpaceScript.Delegation::to)
                .isSubsetOf(handles(space))
                .noneMatch(givers::contains);
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void proposalsRespectTheLimitsOfTheApi(SpaceScript space) {
        assertThat(space.proposals()).extracting(ProposalScript::title).doesNotHaveDuplicates();
        assertThat(space.proposals())
                .allSatisfy(proposal -> {
                    assertThat(proposal.title()).hasSizeBetween(10, 200);
                    assertThat(String.join("\n", proposal.body())).hasSizeBetween(50, 50_000);
                    assertThat(proposal.labels()).hasSizeLessThanOrEqualTo(10);
                    assertThat(handles(space)).contains(proposal.author());
                });
    }

    @ParameterizedTest
    @MethodSource("spaces")
    void onlyMembersComment(SpaceScript space) {
        List<Comment> comments = new ArrayList<>();
        space.proposals().forEach(proposal -> comments.addAll(proposal.comments()));
        comments.forEach(comment -> assertThat(handles(space)).contains(comment.by()));
        comments.stream()
                .flatMap(comment -> comment.answers().stream())
                .forEach(answer -> assertThat(handles(space)).contains(answer.by()));
    }

    private static List<String> handles(SpaceScript space) {
        return space.roster().stream().map(Member::handle).toList();
    }

    private static String role(SpaceScript space, String handle) {
        return space.roster().stream()
                .filter(member -> member.handle().equals(handle))
                .map(Member::role)
                .findFirst()
                .orElse("none");
    }
}
