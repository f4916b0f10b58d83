package com.rechain.dao.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.problem.PlatformProblem;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ProposalProblemTest {
    @Test
    void codesAndStatusesAreTheDocumentedOnes() {
        Map<String, Integer> catalogue =
                Arrays.stream(ProposalProblem.values())
                        .collect(Collectors.toMap(ProposalProblem::code, ProposalProblem::status));

        assertThat(catalogue)
                .containsExactlyInAnyOrderEntriesOf(
                        Map.ofEntries(
                                Map.entry("action-unfit", 409),
                                Map.entry("schedule-passed", 409),
                                Map.entry("text-unfit", 409),
                                Map.entry("proposal-threshold", 403),
                                Map.entry("too-many-proposals", 409),
                                Map.entry("own-proposal", 403),
                                Map.entry("default-rules-unfit", 409),
                                Map.entry("predecessor-unknown", 409),
                                Map.entry("execution-under-way", 409),
                                Map.entry("action-not-open", 409),
                                Map.entry("discussion-closed", 409),
                                Map.entry("muted", 403),
                                Map.entry("meeting-state", 409),
                                Map.entry("meeting-full", 409),
                                Map.entry("text-changed", 409),
                                Map.entry("amendment-undecided", 409),
                                Map.entry("amendment-decided", 409),
                                Map.entry("too-many-amendments", 409),
                                Map.entry("item-voted", 409),
                                Map.entry("vote-undecided", 409),
                                Map.entry("no-second-round", 409),
                                Map.entry("weights-do-not-fit", 409),
                                Map.entry("too-heavy-for-secret", 409),
                                Map.entry("token-not-ready", 409),
                                Map.entry("token-rules-unfit", 409),
                                Map.entry("token-space", 409),
                                Map.entry("space-closed", 409),
                                Map.entry("space-limit-reached", 409),
                                Map.entry("membership-unknown", 503)));
    }

    @Test
    void everyProblemIsCompleteAndHasAUniqueCode() {
        for (ProposalProblem problem : ProposalProblem.values()) {
            var occurrence = problem.with("Something happened.");
            assertThat(occurrence.status()).isEqualTo(problem.status()).isBetween(400, 599);
            assertThat(occurrence.title()).isNotBlank();
            assertThat(occurrence.type()).hasToString("urn:rechain-dao:problem:" + problem.code());
            assertThat(Arrays.stream(PlatformProblem.values()).map(PlatformProblem::code))
                    .doesNotContain(problem.code());
        }
    }
}
