package com.rechain.dao.e2e.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Language;
import com.rechain.dao.e2e.people.mail.Letterbox;
import com.rechain.dao.e2e.people.mail.Words;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A member is led to a vote and to its result by mail. */
@Execution(ExecutionMode.CONCURRENT)
class VoteMailIT {
    private final Letterbox letters = new Letterbox();
    private final Person person = Person.some(1).getFirst();

    @Test
    void theMailsAboutAVoteLeadToItsPageInTheWebApp() {
        SignedIn member = person.registers(letters);
        Community community = Community.of(0);
        member.api().post("/api/v1/spaces/" + community.spaceId() + "/join", Map.of()).orFail();
        Vote vote = community.openVote(Duration.ofHours(1), Community.UNTIL_DECIDED);

        String link = link(Words.VOTE_OPENED, Words.VOTE_LINK);
        vote.cast(member, Vote.FOR).orFail();
        vote.cast(community.owner(), Vote.FOR).orFail();

        String proposal = Platform.publicUrl() + "/p/" + vote.proposalId();
        assertThat(link).startsWith(proposal + "/ballot#");
        assertThat(link(Words.ACCEPTED, Words.RESULT_LINK)).startsWith(proposal + "/ballot#");
        assertThat(letters.await(person.address(), Words.ACCEPTED.in(person.language())).text())
                .containsPattern("- (Dafür|Pour): \\d");
        Reply page = Platform.anyone().with("Accept", "text/html").get(URI.create(link).getPath());
        assertThat(page.status()).isEqualTo(200);
        assertThat(page.body()).contains("<html");
    }

    private String link(Words mail, Words button) {
        Language language = person.language();
        return letters.await(person.address(), mail.in(language)).link(button.in(language));
    }
}
