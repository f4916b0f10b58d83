package com.rechain.dao.e2e.released.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that the API shows results and ballots of closed votes as they were stored. */
interface KeptVotes {
    ReleasedPlatform platform();

    @Test
    default void everyResultIsTheDocumentThatWasCertified() {
        assertThat(platform().rows(StoredData.RESULTS))
                .hasSizeGreaterThan(100)
                .allSatisfy(row -> {
                    String path = KeptProposals.PROPOSAL + row.text("proposal_id");
                    Reply found =
                            platform().read(row.text("space_id"), path + "/result?explain=true");
                    assertThat(found.json().path("result")).isEqualTo(row.json("document"));
                    assertThat(found.text("resultHash")).isEqualTo(row.text("result_hash"));
                    assertThat(found.json().path("explanation")).isNotEmpty();
                });
    }

    @Test
    default void aResultOfEachSystemAndOutcomeVerifiesAsNotLogged() {
        Map<String, StoredRow> samples = new TreeMap<>();
        for (StoredRow row : platform().rows(StoredData.RESULTS)) {
            JsonNode result = row.json("document");
            samples.putIfAbsent(result.path("system") + " " + result.path("outcome"), row);
        }

        assertThat(samples.values()).hasSizeGreaterThan(5).allSatisfy(platform()::assertNotLogged);
    }

    @Test
    default void everyBallotHasItsChoiceAndItsWeight() {
        assertThat(StoredRow.by("proposal_id", platform().rows(StoredData.BALLOTS)))
                .hasSizeGreaterThan(50)
                .allSatisfy((proposal, ballots) -> {
                    String space = ballots.getFirst().text("space_id");
                    String path = KeptProposals.PROPOSAL + proposal + "/ballots?limit=100";
                    Reply page = platform().read(space, path);
                    assertThat(ResponseText.items(page, "voterId", "choice", "weight"))
                            .containsExactlyInAnyOrderElementsOf(
                                    StoredRow.lines(ballots, "voter_id", "choice", "weight"));
                });
    }
}
