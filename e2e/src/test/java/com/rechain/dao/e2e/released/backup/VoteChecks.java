package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Waiting;
import java.math.BigInteger;
import java.util.List;

/** Reads electorates, ballots, receipts, tallies and results back. */
final class VoteChecks {
    static final List<RowCheck> ALL =
            List.of(
                    new RowCheck("voting.electorate", VoteChecks::electorate),
                    new RowCheck("voting.electorate_entry", VoteChecks::voter),
                    new RowCheck("voting.electorate_flow", VoteChecks::flow),
                    new RowCheck("voting.electorate_flow_via", VoteChecks::flowVia),
                    new RowCheck("voting.ballot", VoteChecks::ballot),
                    new RowCheck("voting.ballot_revision", VoteChecks::receipt),
                    new RowCheck("voting.tally_counter", VoteChecks::counter),
                    new RowCheck("voting.result", VoteChecks::result),
                    new RowCheck("voting.box", VoteChecks::box),
                    new RowCheck("voting.space_visibility", VoteChecks::visibility));

    private VoteChecks() {}

    private static void electorate(RestoredPlatform platform, Row row) {
        JsonNode shown = ProposalChecks.read(platform, row, "/electorate");
        row.assertShownAs(shown, "at=taken_at");
        if (row.is("state", "READY")) {
            row.assertShownAs(shown, "state", "voters", "totalWeight", "merkleRoot", "readyAt");
        }
    }

    private static void voter(RestoredPlatform platform, Row row) {
        JsonNode shown = voterOf(platform, row, "voter_id");
        row.assertShownAs(shown, "ownWeight", "receivedWeight", "leafHash", "sourcesRoot");
    }

    private static void flow(RestoredPlatform platform, Row row) {
        JsonNode given = voterOf(platform, row, "owner_id").path("given");
        row.assertShownAs(row.findIn(given, "number=flow_no"), "ownerId", "amount", "path");
    }

    private static void flowVia(RestoredPlatform platform, Row row) {
        JsonNode given = voterOf(platform, row, "via_id").path("given");
        assertThat(row.matching(given, "number=flow_no")).as("flows passed on").hasSize(1);
    }

    private static void ballot(RestoredPlatform platform, Row row) {
        String[] fields = {"revision", "choice", "weight", "ballotHash"};
        boolean signsIn = platform.canSignIn(row.text("voter_id"));
        if (signsIn) {
            row.assertShownAs(ownBallot(platform, row), fields);
        }
        if (!signsIn || !isHidden(platform, row)) {
            List<JsonNode> all = ProposalChecks.list(platform, row, "/ballots");
            row.assertShownAs(row.findIn(all, "voterId"), fields);
        }
    }

    /** Of a ballot that was replaced, only the log tells. */
    private static void receipt(RestoredPlatform platform, Row row) {
        if (!platform.canSignIn(row.text("voter_id"))) {
            JsonNode listed = row.findIn(ProposalChecks.list(platform, row, "/ballots"), "voterId");
            row.assertShownAs(listed, "revision", "reason", "castWeight=weight", "castAt");
            return;
        }
        JsonNode shown = ownBallot(platform, row);
        if (shown.path("revision").asInt() > Integer.parseInt(row.text("revision"))) {
            String proof =
                    "/log/proof/%s/%s".formatted(row.text("proposal_id"), row.text("ballot_hash"));
            platform.signIn(row.text("voter_id")).api().get(proof).orFail();
        } else {
            row.assertShownAs(
                    shown, "revision", "reason", "castWeight=weight", "castAt", "receipt");
        }
    }

    /** A tally is the sum of all counters of its proposal. */
    private static void counter(RestoredPlatform platform, Row row) {
        if (isHidden(platform, row)) {
            return;
        }
        JsonNode shown = ProposalChecks.read(platform, row, "/tally");
        List<Row> counters =
                platform.backup()
                        .rows("voting.tally_counter", "proposal_id", row.text("proposal_id"));
        for (String column : List.of("ballots", "weight")) {
            BigInteger sum =
                    counters.stream()
                            .map(one -> new BigInteger(one.text(column)))
                            .reduce(BigInteger.ZERO, BigInteger::add);
            assertThat(shown.path(column).asText()).as(column).isEqualTo(sum.toString());
        }
    }

    private static void result(RestoredPlatform platform, Row row) {
        JsonNode shown = ProposalChecks.read(platform, row, "/result?explain=true");
        row.assertShownAs(shown, "outcome", "result=document", "resultHash", "certifiedAt");
        assertThat(shown.path("explanation")).isNotEmpty();
    }

    /** Voters find their vote, and a vote that has ended since is counted with all its ballots. */
    private static void box(RestoredPlatform platform, Row row) {
        List<Row> ballots =
                platform.backup().rows("voting.ballot", "proposal_id", row.text("proposal_id"));
        for (Row ballot : ballots) {
            if (platform.canSignIn(ballot.text("voter_id"))) {
                List<JsonNode> votes = platform.items(ballot.text("voter_id"), "/users/me/votes");
                row.assertShownAs(row.findIn(votes, "proposalId"), "spaceId", "title");
            }
        }
        if (row.is("state", "OPEN") && row.hasPassed("ends_at")) {
            ApiClient owner = platform.signIn(platform.ownerOf(row.text("space_id"))).api();
            String path =
                    RestoredPlatform.API + "/proposals/" + row.text("proposal_id") + "/result";
            JsonNode result =
                    Waiting.until(() -> owner.get(path).orFail(), Reply::succeeded)
                            .json()
                            .path("result");
            row.assertShownAs(result, "rulesHash", "startsAt", "scheduledEndsAt");
            assertThat(result.at("/cast/ballots").asInt(-1)).isEqualTo(ballots.size());
        }
    }

    private static void visibility(RestoredPlatform platform, Row row) {
        for (Row box : platform.backup().rows("voting.box", "space_id", row.text("space_id"))) {
            SpaceChecks.assertVisibility(
                    platform, row, "/proposals/%s/electorate".formatted(box.text("proposal_id")));
        }
    }

    private static JsonNode voterOf(RestoredPlatform platform, Row row, String column) {
        return ProposalChecks.read(platform, row, "/electorate/" + row.text(column));
    }

    private static JsonNode ownBallot(RestoredPlatform platform, Row row) {
        return row.findIn(platform.items(row.text("voter_id"), "/users/me/ballots"), "proposalId");
    }

    /** Whether the rules hid ballots and tally when the backup was made. */
    private static boolean isHidden(RestoredPlatform platform, Row row) {
        Row box = platform.backup().row("voting.box", "proposal_id", row.text("proposal_id"));
        return box.is("state", "OPEN") && box.text("rules").contains("HIDDEN_UNTIL_CLOSE");
    }
}
