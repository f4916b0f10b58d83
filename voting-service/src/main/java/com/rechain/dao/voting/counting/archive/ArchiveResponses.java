package com.rechain.dao.voting.counting.archive;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.export.DownloadName;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.voting.VotingProblem;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the responses of the routes to archives. */
public final class ArchiveResponses {

    public static final String ZIP = "application/zip";

    private ArchiveResponses() {}

    public static Response download(UUID id, @Nullable String title, StreamingOutput archive) {
        return Response.ok(archive)
                .type(ZIP)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        new DownloadName("archive", id.toString(), title).disposition("zip"))
                .build();
    }

    public static Response notLoggedYet() {
        return ProblemResponses.of(
                VotingProblem.unavailable(
                        "The result is not in the public log yet. Try again in a second."));
    }
}
