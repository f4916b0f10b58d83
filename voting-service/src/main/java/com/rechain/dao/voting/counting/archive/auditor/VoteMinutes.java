package com.rechain.dao.voting.counting.archive.auditor;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateBlock;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.counting.result.ResultView;
import com.rechain.dao.voting.secret.decryption.SecretVoteView;
import com.rechain.dao.voting.secret.decryption.SecretVotes;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Collects the facts from which the web app writes the minutes of a vote for an auditor. */
@ApplicationScoped
class VoteMinutes {
    /** The proposal's fields that appear in minutes; the author and the actions do not. */
    private static final List<String> FIELDS =
            List.of(
                    "id",
                    "number",
                    "title",
                    "body",
                    "system",
                    "choices",
                    "withdrawn",
                    "rules",
                    "rulesHash",
                    "weightDecimals",
                    "weightUnit",
                    "publishedAt",
                    "startsAt",
                    "endsAt",
                    "timelock",
                    "executedAt",
                    "cancellation",
                    "veto",
                    "runoffProposalId",
                    "meeting");

    private final ProposalServiceApi proposals;
    private final PrimaryFirstReads reads;
    private final SecretVotes secretVotes;
    private final AuditDataClient people;
    private final ObjectMapper json;

    VoteMinutes(
            @RestClient ProposalServiceApi proposals,
            PrimaryFirstReads reads,
            SecretVotes secretVotes,
            AuditDataClient people,
            ObjectMapper json) {
        this.proposals = proposals;
        this.reads = reads;
        this.secretVotes = secretVotes;
        this.people = people;
        this.json = json;
    }

    /** The facts of the minutes of a vote. */
    @Schema(name = "AuditedVoteMinutes")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record View(
            @Schema(
                            implementation = Object.class,
                            type = SchemaType.OBJECT,
                            description = "The fields of GET /proposals/{id} that minutes state")
                    ObjectNode proposal,
            ResultView result,
            @Nullable ElectorateBlock block,
            List<SecretVoteView.KeyHolder> trustees,
            @Schema(description = "Of trustees, tellers and excluded members")
                    List<AuditedName> names) {}

    View collect(Box box) {
        UUID id = box.proposalId();
        ObjectNode proposal = AuditDataClient.callService(() -> proposals.page(id)).retain(FIELDS);
        for (String stop : List.of("cancellation", "veto")) {
            if (proposal.get(stop) instanceof ObjectNode details) {
                details.retain("at");
            }
        }
        ResultView result =
                reads.read(connection ->
                        ResultView.of(
                                ResultRows.find(connection, id).orElseThrow(),
                                box.rules(),
                                false,
                                ConfirmedTellerSheet.count(connection, box)));
        List<SecretVoteView.KeyHolder> trustees = secretVotes.keyHolders(box);
        return new View(
                proposal,
                result,
                reads.read(connection -> ElectorateRows.find(connection, id))
                        .map(Electorate::block)
                        .orElse(null),
                trustees,
                people.namedIn(
                        box.spaceId(),
                        proposal.path("meeting"),
                        json.valueToTree(Stream.ofNullable(result.paper()).toList()),
                        json.valueToTree(trustees)));
    }
}
