package com.rechain.dao.platform.domain.proposalservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the problem in a response of proposal-service. */
@JsonIgnoreProperties(ignoreUnknown = true)
record RemoteProblem(
        URI type,
        String title,
        int status,
        String detail,
        String code,
        @Nullable List<FieldError> errors) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static Problem of(Response response) {
        return UncheckedJson.read(JSON, response.readEntity(String.class), RemoteProblem.class)
                .problem();
    }

    private Problem problem() {
        return new Problem(
                type,
                title,
                status,
                detail,
                code,
                null,
                errors == null ? List.of() : errors,
                Map.of(),
                null);
    }
}
