package com.rechain.dao.tally.verify.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.secret.group.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive that is still VERIFIED after a mutation means the same vote. */
class MutatedArchivesTest {
    @AutoClose private final StandIn platform = new StandIn();
    @TempDir private Path folder;

    @Test
    void ofAnOpenVote() throws Exception {
        mutate("auditor-honest", Integer.getInteger("dao.mutants", 300));
    }

    @Test
    void ofASecretVote() throws Exception {
        mutate("auditor-honest-secret", Integer.getInteger("dao.mutants", 300) / 10);
    }

    /** Takes a recorded archive, because a new one has random keys, and so other mutants. */
    private void mutate(String name, int mutants) throws Exception {
        Map<String, String> honest =
                HostileCase.read(Path.of("../../contracts/hostile", name + ".zip")).archive();
        int verified = 0;
        for (long seed = 0; seed < mutants; seed++) {
            Mutator mutant = new Mutator(seed, honest);
            Path file = Files.write(folder.resolve(seed + ".zip"), HostileCase.zip(mutant.files));

            StandIn.Ran ran =
                    StandIn.verify(
                            file,
                            "--key",
                            mutant.log.key(),
                            "--log",
                            platform.serve(mutant.log.answers()));

            assertThat(ran.output()).as("seed %d", seed).doesNotContain("cannot be checked:");
            if (ran.output().contains("\nVERIFIED: ")) {
                verified++;
                assertThat(meaning(mutant.files)).as("seed %d", seed).isEqualTo(meaning(honest));
            }
        }
        assertThat(verified).as("mutants that are harmless").isBetween(1, mutants / 2);
    }

    /** The question, the rules, the result, who could vote, and who has voted how. */
    private static List<Object> meaning(Map<String, String> files) {
        ObjectNode vote = (ObjectNode) Messages.parse(files.get("vote.json"));
        return List.of(
                Rules.parse(vote.remove("rules")).orElseThrow(),
                vote.without("format"),
                Messages.parse(files.get("result.json")),
                files.get("electorate.jsonl"),
                files.get("flows.jsonl"),
                files.get("ballots.jsonl")
                        .lines()
                        .map(Messages::parse)
                        .map(ballot ->
                                Stream.of("voterId", "choice", "weight", "reason")
                                        .map(ballot::path)
                                        .toList())
                        .collect(Collectors.toSet()));
    }
}
