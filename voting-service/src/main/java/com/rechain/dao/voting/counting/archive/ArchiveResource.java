package com.rechain.dao.voting.counting.archive;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxState;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.VoteTitleLookup;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.counting.archive.auditor.AuditAccess;
import com.rechain.dao.voting.counting.result.MissingResultProblems;
import com.rechain.dao.voting.counting.result.ResultDocument;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.secret.election.SecretElection;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route to the archive of a closed vote, which {@code ./dao verify} checks. */
@Path("/api/v1/proposals/{id}/ballots/export")
@Tag(name = "votes")
@RunOnVirtualThread
@Problems("not-found: no such proposal, or you may not see it")
public class ArchiveResource {

    private final BoxAccess boxes;
    private final PrimaryFirstReads reads;
    private final VoteArchives archives;
    private final MissingResultProblems missingResultProblems;
    private final VoteTitleLookup titles;
    private final ArchiveTitles names;
    private final AuditAccess auditors;

    ArchiveResource(
            BoxAccess boxes,
            PrimaryFirstReads reads,
            VoteArchives archives,
            MissingResultProblems missingResultProblems,
            VoteTitleLookup titles,
            ArchiveTitles names,
            AuditAccess auditors) {
        this.names = names;
        this.auditors = auditors;
        this.boxes = boxes;
        this.reads = reads;
        this.archives = archives;
        this.missingResultProblems = missingResultProblems;
        this.titles = titles;
    }

    @GET
    @Path("/archive")
    @Operation(
            operationId = "exportArchive",
            summary = "All that is needed to verify a closed vote, as one file",
            description =
                    "The text, the rules, the electorate, the ballots that count, the result, and their proofs from the public log."
                            + " `./dao verify` checks it. docs/formats/archive.md describes it.")
    @FileResponse(description = "The archive", mediaTypes = ArchiveResponses.ZIP)
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("result-not-ready, with endsAt")
    @Problems("no-result: the vote was canceled, or is one of a rehearsal")
    @Problems("result-sealed: hidden until voting closes, and not certified yet")
    @Problems("unavailable: the result is not in the log yet; repeat the request after Retry-After")
    public Response archive(
            @PathParam("id") UUID proposalId,
            @QueryParam("since")
                    @Parameter(
                            description =
                                    "The size of an earlier checkpoint. The archive then proves that the log continues it.")
                    @Min(0)
                    @Nullable Long since,
            @HeaderParam(AuditAccess.HEADER)
                    @Parameter(
                            description =
                                    "What follows the # in an auditor's link. It takes the place of a sign-in.")
                    @Nullable String link) {
        return link == null
                ? boxes.ifVisible(proposalId, box -> downloadCertified(box, since))
                : auditors.findVote(link, proposalId)
                        .map(box -> downloadCertified(box, since))
                        .orElseGet(CacheableResponses::noProposal);
    }

    private Response downloadCertified(Box box, @Nullable Long since) {
        return reads.read(connection -> ResultRows.find(connection, box.proposalId()))
                .map(result -> download(VoteArchives.VoteToArchive.certified(box, result), since))
                .orElseGet(() -> ProblemResponses.of(missingResultProblems.why(box)));
    }

    @GET
    @Path("/encrypted-archive")
    @Operation(
            operationId = "exportEncryptedArchive",
            summary = "The archive of a secret vote whose totals are still encrypted",
            description =
                    "Trustees check it before they decrypt. Its result.json has no count, and its outcome is TALLYING.")
    @FileResponse(description = "The archive", mediaTypes = ArchiveResponses.ZIP)
    @Problems("state-conflict: the vote does not wait for trustees")
    @Problems(
            "unavailable: the totals are not in the log yet; repeat the request after Retry-After")
    public Response encryptedArchive(
            @PathParam("id") UUID proposalId,
            @QueryParam("since")
                    @Parameter(description = "The size of an earlier checkpoint")
                    @Min(0)
                    @Nullable Long since) {
        return boxes.ifVisible(proposalId, box -> downloadEncrypted(box, since));
    }

    private Response downloadEncrypted(Box box, @Nullable Long since) {
        return reads.read(connection -> encrypted(connection, box))
                .map(subject -> download(subject, since))
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.STATE_CONFLICT.with(
                                        "This vote does not wait for trustees to open its result.")));
    }

    private static Optional<VoteArchives.VoteToArchive> encrypted(Connection connection, Box box)
            throws SQLException {
        BoxStatus status = BoxRows.status(connection, box.proposalId()).orElseThrow();
        if (status.state() != BoxState.DECRYPTING
                || SecretElectionRows.find(connection, box.proposalId())
                        .map(SecretElection::tally)
                        .isEmpty()) {
            return Optional.empty();
        }
        String root = ElectorateRows.find(connection, box.proposalId()).orElseThrow().merkleRoot();
        return Optional.of(
                new VoteArchives.VoteToArchive(
                        box,
                        Phase.TALLYING.name(),
                        ResultDocument.frame(box, status).withoutCount(root),
                        VoteRecord.Kind.SECRET_TALLY));
    }

    private Response download(VoteArchives.VoteToArchive subject, @Nullable Long since) {
        return archives.prepare(subject, since == null ? 0 : since)
                .map(this::download)
                .orElseGet(ArchiveResponses::notLoggedYet);
    }

    private Response download(VoteArchives.Content content) {
        UUID proposalId = content.box().proposalId();
        return ArchiveResponses.download(
                proposalId,
                names.withSpaceName(content.box().spaceId(), titles.find(proposalId)),
                output -> archives.write(content, output));
    }
}
