package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.proxy.forward.Forwarder;
import com.rechain.dao.gateway.request.http.LimitsConfig;
import io.netty.channel.ChannelPipeline;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Promise;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.HttpServerConnection;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The public HTTP server on one event loop, with its own connections to the services. */
final class PublicServerVerticle extends AbstractVerticle {
    private static final Duration RESET_WINDOW = Duration.ofSeconds(30);
    private static final String DECODER = "httpDecoder";

    private final Gateway gateway;
    private @Nullable HttpServer server;
    private @Nullable Forwarder forwarder;

    PublicServerVerticle(Gateway gateway) {
        this.gateway = gateway;
    }

    @Override
    public void start(Promise<Void> started) {
        Forwarder forwarding = gateway.forwarder(vertx);
        forwarder = forwarding;
        RequestPipeline requests = new RequestPipeline(vertx, gateway, forwarding);
        HttpServer listening = vertx.createHttpServer(options());
        server = listening;
        listening
                .connectionHandler(connection -> admit(connection, requests))
                .requestHandler(requests)
                .invalidRequestHandler(new InvalidRequestHandler(vertx))
                // Callers disconnect all the time; that is not worth a stack trace.
                .exceptionHandler(_ -> {})
                .listen()
                .onSuccess(here -> gateway.setPort(here.actualPort()))
                .<Void>mapEmpty()
                .onComplete(started);
    }

    @Override
    public void stop() {
        if (forwarder != null) {
            forwarder.endEventStreams();
        }
        if (server != null) {
            server.close();
        }
        if (forwarder != null) {
            forwarder.close();
        }
    }

    private void admit(HttpConnection connection, RequestPipeline requests) {
        if (!gateway.connections().tryOpen()) {
            connection.close();
            return;
        }
        connection.closeHandler(_ -> gateway.connections().release());
        HttpServerConnection serverConnection = (HttpServerConnection) connection;
        // Replaces Vert.x's first handler, which looks for WebSockets and would send responses that
        // have not passed our checks.
        serverConnection.handler(requests);
        ChannelPipeline pipeline = serverConnection.channel().pipeline();
        // HTTP/2 needs no timeout for headers: the decoder limits their frames, and the idle
        // timeout covers the rest.
        if (pipeline.get(DECODER) != null) {
            RequestHeaderTimeout.install(pipeline, DECODER, gateway.config().http().headTimeout());
        }
    }

    private Http2Settings http2Settings(LimitsConfig limits) {
        // In HTTP/2, the request path is one of the headers.
        long maxHeaderBytes = limits.headers().asLongValue() + limits.requestLine().asLongValue();
        return new Http2Settings()
                .setMaxConcurrentStreams(gateway.config().http().maxStreams())
                .setMaxHeaderListSize(maxHeaderBytes);
    }

    private HttpServerOptions options() {
        HttpConfig http = gateway.config().http();
        LimitsConfig limits = gateway.config().limits();
        HttpServerOptions options =
                new HttpServerOptions()
                        .setHost(http.host())
                        .setPort(http.port())
                        // Only HTTP/1.1 without TLS: an upgrade would bypass our checks.
                        .setHttp2ClearTextEnabled(false)
                        .setUseAlpn(false)
                        // There are no WebSockets, and the handler for their compression would see
                        // every message.
                        .setPerFrameWebSocketCompressionSupported(false)
                        .setPerMessageWebSocketCompressionSupported(false)
                        .setInitialSettings(http2Settings(limits))
                        .setHttp2RstFloodMaxRstFramePerWindow(http.maxResets())
                        .setHttp2RstFloodWindowDuration((int) RESET_WINDOW.toSeconds())
                        .setHttp2RstFloodWindowDurationTimeUnit(TimeUnit.SECONDS)
                        .setMaxInitialLineLength((int) limits.requestLine().asLongValue())
                        .setMaxHeaderSize((int) limits.headers().asLongValue())
                        .setDecoderInitialBufferSize(1024)
                        .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                        .setIdleTimeout((int) http.idleTimeout().toMillis())
                        .setTcpNoDelay(true)
                        .setAcceptBacklog(4096);
        gateway.tls().accept(options);
        return options;
    }
}
