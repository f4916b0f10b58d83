package com.rechain.dao.gateway.proxy.forward;

import com.rechain.dao.gateway.request.http.Call;
import com.rechain.dao.gateway.request.http.GatewayResponses;
import com.rechain.dao.gateway.request.http.RequestHeaders;
import com.rechain.dao.platform.problem.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;

/**
 * Decides what an {@link ProxyExchange} sends to a service and what happens with the response.
 * Either {@link #responded} or {@link #failed} is called, unless the caller disconnects.
 */
public interface ResponseHandler {
    default HttpMethod method(Call call) {
        return call.request().method();
    }

    default String uri(Call call) {
        return call.request().uri();
    }

    /** Writes the request headers into {@code to}, including the service's deadline. */
    void writeHeaders(RequestHeaders headers, Call call, MultiMap to, long remainingMillis);

    /** An instance has responded. The body is paused until it is consumed. */
    void responded(ServiceResponse response);

    /** No instance has responded. */
    void failed(Problem problem);

    /** Streams the response to the caller. */
    record ToCaller(Call call) implements ResponseHandler {
        @Override
        public void writeHeaders(
                RequestHeaders headers, Call of, MultiMap to, long remainingMillis) {
            headers.write(of, to, remainingMillis);
        }

        @Override
        public void responded(ServiceResponse response) {
            response.relayTo(call);
        }

        @Override
        public void failed(Problem problem) {
            GatewayResponses.sendProblem(call, problem);
        }
    }
}
