package com.rechain.dao.e2e.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** In a space that was founded from a template, one person does not decide for all. */
@Execution(ExecutionMode.CONCURRENT)
class StrangersBallotIT {
    /**
     * The released version {@code ce490cf} has no templates and asks for no quorum. There, the
     * result is {@code SUCCEEDED}: the warehouse is sold.
     */
    @Test
    void oneBallotOfAStrangerDoesNotSellTheWarehouse() {
        SignedIn founder = register();
        UUID space = foundsAssociation(founder);
        List<SignedIn> members = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            SignedIn member = register();
            member.api().post("/api/v1/spaces/" + space + "/join", Map.of()).orFail();
            members.add(member);
        }
        SignedIn stranger = members.getLast();

        Vote vote =
                new Community(space, founder, members)
                        .openDraft(
                                Community.SHORT, Map.of("title", "Shall we sell the warehouse?"));
        vote.cast(stranger, Vote.FOR).orFail();

        assertThat(vote.result().text("outcome")).isEqualTo("NO_QUORUM");
    }

    /**
     * Founds an association that everyone may join, from the template for it, or a plain space
     * where there are no templates.
     */
    private static UUID foundsAssociation(SignedIn founder) {
        Map<String, String> plain = Map.of("slug", Community.freshHandle(), "name", "Harbour Club");
        Reply founded =
                founder.api()
                        .post(
                                "/api/v1/spaces",
                                Map.of(
                                        "slug", Community.freshHandle(),
                                        "name", "Harbour Club",
                                        "template", "ASSOCIATION",
                                        "joining", "OPEN"));
        Reply space =
                founded.status() == 400 ? founder.api().post("/api/v1/spaces", plain) : founded;
        return UUID.fromString(space.orFail().text("id"));
    }

    private static SignedIn register() {
        return SignedIn.register(Platform.anyone(), Community.freshHandle(), Community.PASSWORD);
    }
}
