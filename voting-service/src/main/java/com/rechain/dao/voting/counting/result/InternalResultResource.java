package com.rechain.dao.voting.counting.result;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Ground;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Serves the certified result of a vote to notification-service, for its mails. */
@Path("/internal/v1/proposals/{id}/result")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalResultResource {
    private final PrimaryFirstReads reads;

    InternalResultResource(PrimaryFirstReads reads) {
        this.reads = reads;
    }

    /** A result, with the scales of its weights and scores, and the reasons why options lost. */
    public record ScaledResult(
            @JsonUnwrapped ResultView view,
            WeightScale weights,
            WeightScale scores,
            List<Ground> grounds) {}

    @GET
    public Response result(@PathParam("id") UUID proposalId) {
        return reads.read(connection -> find(connection, proposalId))
                .map(result -> Response.ok(result).build())
                .orElseGet(CacheableResponses::noProposal);
    }

    private static Optional<ScaledResult> find(Connection connection, UUID proposalId)
            throws SQLException {
        StoredResult result = ResultRows.find(connection, proposalId).orElse(null);
        if (result == null) {
            return Optional.empty();
        }
        WeightScale weights = ElectorateRows.scale(connection, proposalId);
        Box box = BoxRows.find(connection, proposalId).orElseThrow();
        return Optional.of(
                new ScaledResult(
                        ResultView.of(
                                result,
                                box.rules(),
                                false,
                                ConfirmedTellerSheet.count(connection, box)),
                        weights,
                        box.scoreScale(weights),
                        Ground.of(box.rules(), StrictJson.parse(result.document()).orElseThrow())));
    }
}
