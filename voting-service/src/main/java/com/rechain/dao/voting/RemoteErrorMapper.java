package com.rechain.dao.voting;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import jakarta.ws.rs.ServerErrorException;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import org.jboss.logging.Logger;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;

/** Answers 503 if another service has failed, instead of passing its response on. */
public class RemoteErrorMapper {
    private static final Logger LOG = Logger.getLogger(RemoteErrorMapper.class);

    @ServerExceptionMapper
    Response unavailable(ServerErrorException e) {
        LOG.warnf("Another service has failed; answering 503: %s", e.toString());
        return ProblemResponses.of(
                PlatformProblem.UNAVAILABLE
                        .with("Another service could not complete the request. Send it again.")
                        .retryAfter(Duration.ofSeconds(1)));
    }
}
