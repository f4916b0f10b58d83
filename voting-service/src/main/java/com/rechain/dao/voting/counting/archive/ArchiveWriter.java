package com.rechain.dao.voting.counting.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.voting.secret.election.PublicDataFile;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import java.io.IOException;
import java.util.List;

/** Writes the archive of one vote. It validates nothing; the verifier does that. */
public record ArchiveWriter(VoteArchives.Content content, ArchiveZip zip) {

    public void write() throws IOException {
        zip.file(ArchiveFile.VOTE, content.vote());
        zip.file(ArchiveFile.RESULT, content.result());

        List<String> records = zip.writeLog();
        writePage(records);
        zip.begin(ArchiveFile.ELECTORATE);
        zip.writeLines(Ids.BEFORE_ALL, ArchiveRows::members);
        zip.writeLines(Ids.BEFORE_ALL, ArchiveRows::invitees);
        zip.begin(ArchiveFile.FLOWS);
        zip.writeLines(-1, ArchiveRows::flows);
        zip.begin(ArchiveFile.BALLOTS);
        int pageSize = content.box().kind().archivePageSize();
        zip.writeLines(
                Ids.BEFORE_ALL,
                pageSize,
                (connection, id, after) -> ArchiveRows.ballots(connection, id, after, pageSize));
        if (content.box().rules().isSecret()) {
            writeElection();
        }
        zip.finish();
    }

    private void writeElection() throws IOException {
        zip.begin(ArchiveFile.REPLACED);
        zip.writeLines(ArchiveRows.Revision.BEFORE_ALL, ArchiveRows::replaced);
        zip.begin(ArchiveFile.CREDENTIALS);
        zip.writeLines(Ids.BEFORE_ALL, ArchiveRows::credentials);

        new PublicDataFile(
                        content.box(),
                        zip.read(connection ->
                                        SecretElectionRows.find(
                                                connection, content.box().proposalId()))
                                .orElseThrow(),
                        zip::read)
                .write(zip.begin(ArchiveFile.PUBLIC_DATA));
    }

    /** Writes the human-readable result page, unless the totals are still encrypted. */
    private void writePage(List<String> records) throws IOException {
        JsonNode vote = StrictJson.parse(content.vote()).orElseThrow();
        JsonNode result = StrictJson.parse(content.result()).orElseThrow();
        if (result.has("outcome")) {
            int decimals =
                    records.stream()
                            .mapToInt(record ->
                                    StrictJson.parse(record)
                                            .orElseThrow()
                                            .path("weightDecimals")
                                            .asInt())
                            .max()
                            .orElse(0);
            zip.file(
                    ArchiveFile.PAGE,
                    ArchivePage.of(
                            vote.path("title").asText(),
                            vote.path("body").asText(),
                            result,
                            decimals));
        }
    }
}
