package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Holds a new vote in the first space of the demo, which shows that the restored data works. */
final class NewVote {
    private NewVote() {}

    static void assertWorks(RestoredPlatform platform) {
        BackupFile backup = platform.backup();
        String space = backup.row("users.space", "slug", "harbour").text("id");
        ApiClient member =
                platform.signIn(backup.row("users.account", "handle", "grace").text("id")).api();
        Row counter = backup.row("proposals.proposal_number", "space_id", space);

        Reply published = publish(platform.signIn(platform.ownerOf(space)).api(), space);
        String id = published.text("id");
        String ballot = RestoredPlatform.API + "/proposals/" + id + "/ballot";
        Waiting.until(
                () -> member.get(RestoredPlatform.API + "/notifications").orFail(),
                feed -> feed.body().contains(id));
        Waiting.until(() -> member.put(ballot, Map.of("choice", 1)).orFail(), Reply::succeeded);

        assertThat(published.json().path("number").asInt())
                .isEqualTo(Integer.parseInt(counter.text("last_number")) + 1);
        assertThat(member.get(ballot).orFail().text("choice")).isEqualTo("1");
    }

    private static Reply publish(ApiClient author, String space) {
        Map<String, Object> draft =
                Map.of(
                        "spaceId", space,
                        "title", "Does everything still work?",
                        "body",
                                "The platform was restored from a backup, and nothing may be missing.",
                        "system", "basic",
                        "endsAt", Instant.now().plus(7, ChronoUnit.DAYS).toString());
        String proposals = RestoredPlatform.API + "/proposals";
        String id = author.post(proposals, draft).orFail().text("id");
        return author.post(proposals + "/" + id + "/publish", Map.of()).orFail();
    }
}
