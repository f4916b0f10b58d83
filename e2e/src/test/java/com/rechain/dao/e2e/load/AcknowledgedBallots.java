package com.rechain.dao.e2e.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.load.Traffic.Kind;
import com.rechain.dao.e2e.support.Verifier;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares the receipts of voters with the platform's ballots, tally and archive. */
public final class AcknowledgedBallots {
    private AcknowledgedBallots() {}

    /** Fails if an acknowledged ballot is missing, or if the tally differs from a recount. */
    public static void reconcile(Vote vote, Traffic traffic) {
        reconcile(
                vote,
                traffic.all().stream()
                        .filter(exchange ->
                                exchange.kind() == Kind.VOTE && exchange.status() / 100 == 2)
                        .map(exchange -> Objects.requireNonNull(exchange.reply()).json())
                        .toList());
    }

    /** The same for these receipts. */
    public static void reconcile(Vote vote, List<JsonNode> receipts) {
        Map<String, JsonNode> ballots =
                Waiting.until(vote::ballots, shown -> showsAll(shown, receipts));
        receipts.forEach(receipt -> assertShown(ballots, receipt));
        Reply tally =
                Waiting.until(
                        vote::tally, reply -> Vote.scores(reply).equals(recount(vote.ballots())));
        assertThat(tally.json().path("ballots").asInt()).isEqualTo(ballots.size());
    }

    /**
     * Fails unless the verifier accepts an archive and finds each receipt in the log, even that of
     * a ballot that was replaced later.
     *
     * @param page the path of a closed vote's page, or of a finished meeting's
     * @param folder where the receipts are saved
     */
    public static void assertVerified(
            String page, List<JsonNode> receipts, Path folder, String... options)
            throws IOException {
        assertThat(receipts).isNotEmpty();
        List<String> words = new ArrayList<>(List.of(options));
        for (int i = 0; i < receipts.size(); i++) {
            Path file = Files.writeString(folder.resolve(i + ".json"), receipts.get(i).toString());
            words.addAll(List.of("--receipt", file.toString()));
        }

        List<String> verdict =
                Verifier.ofPage(page, words.toArray(String[]::new))
                        .lines()
                        .filter(line -> line.contains("WRONG") || !line.contains("our receipt"))
                        .toList();

        System.out.printf(
                "%s with %d receipts:%n%s%n", page, receipts.size(), String.join("\n", verdict));
        assertThat(verdict)
                .noneMatch(line -> line.contains("WRONG"))
                .anyMatch(line -> line.startsWith("VERIFIED: "));
    }

    /** Ballots are listed from the replica, which may be behind. */
    private static boolean showsAll(Map<String, JsonNode> ballots, List<JsonNode> receipts) {
        return receipts.stream()
                .allMatch(receipt ->
                        revision(ballots.get(receipt.path("voterId").asText()))
                                >= revision(receipt));
    }

    private static void assertShown(Map<String, JsonNode> ballots, JsonNode receipt) {
        JsonNode shown = ballots.get(receipt.path("voterId").asText());
        assertThat(shown).as("the ballot of %s", receipt).isNotNull();
        assertThat(revision(shown)).isGreaterThanOrEqualTo(revision(receipt));
        if (revision(shown) == revision(receipt)) {
            assertThat(shown.path("ballotHash").asText())
                    .isEqualTo(receipt.path("ballotHash").asText());
        }
    }

    private static int revision(JsonNode ballot) {
        return ballot == null ? 0 : ballot.path("revision").asInt();
    }

    private static List<String> recount(Map<String, JsonNode> ballots) {
        int[] counts = new int[3];
        ballots.values().forEach(ballot -> counts[ballot.path("choice").asInt() - 1]++);
        return List.of("" + counts[0], "" + counts[1], "" + counts[2]);
    }
}
