package com.rechain.dao.perf.seed.rows;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.perf.seed.layout.SampleTexts;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeededIds.Kind;
import com.rechain.dao.perf.seed.layout.SeededOutcomes;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.perf.seed.layout.SeededProposal.Stage;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Writes the data of proposal-service: proposals with their first version, labels and comments. */
public record ProposalRows(SeedLayout layout, RowSink sink, SeededOutcomes outcomes) {
    private static final int COMMENTS = 2;
    private static final String REASON = "Withdrawn for a better one.";

    public void write() throws SQLException {
        writeSpaces();
        try (RowWriter proposals = new RowWriter(sink, "proposal", COLUMNS);
                RowWriter versions =
                        new RowWriter(
                                        sink,
                                        "proposal_version",
                                        "proposal_id, revision, editor_id, edited_at, content")
                                .after(proposals);
                RowWriter labels =
                        new RowWriter(sink, "proposal_label", "proposal_id, label")
                                .after(proposals);
                RowWriter comments =
                        new RowWriter(
                                        sink,
                                        "comment",
                                        "id, proposal_id, author_id, parent_id, body, created_at, deleted_at, deleted_by")
                                .after(proposals)) {
            for (int i = 0; i < layout.size().proposals(); i++) {
                SeededProposal proposal = layout.proposal(i);
                writeProposal(proposals, proposal);
                writeVersion(versions, proposal);
                for (String label : SampleTexts.labels(layout.random(), i)) {
                    labels.row().id(proposal.id()).text(label).end();
                }
                if (proposal.stage() != Stage.DRAFT) {
                    writeComments(comments, proposal);
                }
            }
        }
    }

    private void writeSpaces() throws SQLException {
        try (RowWriter references =
                        new RowWriter(
                                sink, "space_reference", "id, slug, name, visibility, version");
                RowWriter numbers =
                        new RowWriter(sink, "proposal_number", "space_id, last_number")) {
            for (int space = 0; space < layout.spaceCount(); space++) {
                UUID id = layout.ids().space(space);
                references.row().id(id).text(UserRows.slug(space)).text(UserRows.name(space));
                references.text("PUBLIC").number(0).end();
                int rest = layout.size().proposals() - 1 - (space - 1) * SeedLayout.PER_SPACE;
                int last = space == 0 ? 1 : Math.min(SeedLayout.PER_SPACE, rest);
                numbers.row().id(id).number(last).end();
            }
        }
    }

    private static final String COLUMNS =
            "id, space_id, number, author_id, kind, status, outcome, title, body, voting_system, choices, labels, rules, rules_hash, starts_at, ends_at, electorate_ready_at, started_at, created_at, updated_at, listed_at, published_at, published_revision, canceled_at, canceled_by, cancel_reason, concluded_at, signatures, revision, version";

    private void writeProposal(RowWriter rows, SeededProposal proposal) throws SQLException {
        int i = proposal.index();
        UUID author = author(proposal);
        boolean draft = proposal.stage() == Stage.DRAFT;
        rows.row().id(proposal.id()).id(proposal.spaceId()).number(proposal.number()).id(author);
        rows.text("STANDARD").text(status(proposal.stage()));
        rows.text(proposal.stage() == Stage.CLOSED ? outcomes.of(proposal).name() : null);
        rows.text(SampleTexts.title(layout.random(), i)).text(SampleTexts.body(layout.random(), i));
        rows.text(proposal.systemName().code()).text(json(proposal.options()));
        rows.text(json(SampleTexts.labels(layout.random(), i)));
        rows.text(draft ? null : proposal.paper().rulesText());
        rows.text(draft ? null : proposal.paper().rulesHash());
        rows.time(proposal.startsAt()).time(proposal.endsAt());
        writeTimes(rows, proposal);
        if (proposal.stage() == Stage.CANCELED) {
            rows.time(proposal.readyAt()).id(author).text(REASON).nullValue();
        } else {
            rows.nullValue().nullValue().nullValue();
            rows.time(proposal.stage() == Stage.CLOSED ? proposal.certifiedAt() : null);
        }
        rows.number(0).number(1).number(draft ? 0 : 1).end();
    }

    private static void writeTimes(RowWriter rows, SeededProposal proposal) {
        Instant published = proposal.publishedAt();
        boolean draft = proposal.stage() == Stage.DRAFT;
        rows.time(proposal.stage().hasElectorate() ? proposal.readyAt() : null);
        rows.time(proposal.stage().hasVotes() ? proposal.readyAt() : null);
        rows.time(published.minusSeconds(600)).time(published).time(published);
        rows.time(draft ? null : published);
        if (draft) {
            rows.nullValue();
        } else {
            rows.number(1);
        }
    }

    private static String status(Stage stage) {
        return switch (stage) {
            case DRAFT -> "DRAFT";
            case PENDING, OPEN -> "PUBLISHED";
            case CLOSED -> "CONCLUDED";
            case CANCELED -> "CANCELED";
        };
    }

    private UUID author(SeededProposal proposal) {
        int space = proposal.space();
        return layout.accountId(space, proposal.index() % layout.members(space));
    }

    private void writeVersion(RowWriter rows, SeededProposal proposal) throws SQLException {
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        content.put("title", SampleTexts.title(layout.random(), proposal.index()));
        content.put("body", SampleTexts.body(layout.random(), proposal.index()));
        content.put("system", proposal.systemName().code());
        proposal.options().forEach(content.putArray("choices")::add);
        content.putNull("rules");
        content.put("startsAt", proposal.startsAt().toString());
        content.put("endsAt", proposal.endsAt().toString());
        SampleTexts.labels(layout.random(), proposal.index())
                .forEach(content.putArray("labels")::add);
        rows.row().id(proposal.id()).number(1).id(author(proposal));
        rows.time(proposal.publishedAt().minusSeconds(600)).text(content.toString()).end();
    }

    private void writeComments(RowWriter rows, SeededProposal proposal) throws SQLException {
        for (int i = 0; i < COMMENTS; i++) {
            long number = (long) proposal.index() * COMMENTS + i;
            int member = (int) (number % layout.members(proposal.space()));
            rows.row().id(layout.ids().of(Kind.COMMENT, number)).id(proposal.id());
            rows.id(layout.accountId(proposal.space(), member)).nullValue();
            rows.text(SampleTexts.comment(layout.random(), proposal.index(), i));
            rows.time(proposal.publishedAt().plusSeconds(30 + i)).nullValue().nullValue().end();
        }
    }

    static String json(List<String> texts) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array.toString();
    }
}
