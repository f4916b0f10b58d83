package com.rechain.dao.media.storage.content;

import com.rechain.dao.media.MediaProblem;
import com.rechain.dao.media.storage.store.StoreException;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Answers 503 if the storage cannot be used, and 507 if it is full. */
public class StoreExceptionMapper {
    private static final Logger LOG = Logger.getLogger(StoreExceptionMapper.class);
    private static final Duration SOON = Duration.ofSeconds(5);

    @ServerExceptionMapper
    Response unavailable(StoreException e) {
        Problem problem = problem(e);
        LOG.warnf("Failed to use the storage for files; answering %d: %s", problem.status(), e);
        return ProblemResponses.of(problem);
    }

    static Problem problem(StoreException failure) {
        return failure.full()
                ? MediaProblem.storageFull()
                : MediaProblem.STORAGE_UNAVAILABLE
                        .with("Files cannot be read or stored at the moment. Try again soon.")
                        .retryAfter(SOON);
    }
}
