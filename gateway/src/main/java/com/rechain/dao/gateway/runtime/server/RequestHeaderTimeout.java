package com.rechain.dao.gateway.runtime.server;

import com.rechain.dao.gateway.GatewayProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.request.TraceContext;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.concurrent.ScheduledFuture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes connections on which the headers of a request take too long to arrive. An idle timeout is
 * not enough: it never fires if the caller sends one byte a second. One handler sits before the
 * HTTP decoder and one, {@link HeadEnd}, after it. A timer is needed only if the headers do not
 * arrive in one read.
 */
final class RequestHeaderTimeout extends ChannelInboundHandlerAdapter {
    private final Duration limit;
    private boolean inMessage;
    private boolean sawMessage;
    private @Nullable ScheduledFuture<?> timer;

    private RequestHeaderTimeout(Duration limit) {
        this.limit = limit;
    }

    /** Adds both handlers to {@code pipeline}, around the handler named {@code decoder}. */
    static void install(ChannelPipeline pipeline, String decoder, Duration limit) {
        RequestHeaderTimeout timeout = new RequestHeaderTimeout(limit);
        pipeline.addBefore(decoder, "headTimeout", timeout);
        pipeline.addAfter(decoder, "headEnd", timeout.new HeadEnd());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object bytes) throws Exception {
        sawMessage = false;
        super.channelRead(ctx, bytes);
        if (!inMessage && !sawMessage && timer == null) {
            timer =
                    ctx.executor()
                            .schedule(() -> expire(ctx), limit.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        stopTimer();
        super.channelInactive(ctx);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private static void expire(ChannelHandlerContext ctx) {
        String traceId = TraceContext.start().traceId();
        byte[] body =
                GatewayProblem.REQUEST_TIMEOUT
                        .with("The request headers did not arrive in time.")
                        .inTrace(traceId)
                        .toJson();
        String head =
                "HTTP/1.1 408 Request Timeout\r\ncontent-type: %s\r\ncontent-length: %d\r\n"
                        + "connection: close\r\n\r\n";
        byte[] headBytes =
                head.formatted(Problem.MEDIA_TYPE, body.length).getBytes(StandardCharsets.US_ASCII);
        ctx.writeAndFlush(Unpooled.wrappedBuffer(headBytes, body))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /** Stops the timer once the decoder has read all headers. */
    private final class HeadEnd extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
            if (message instanceof HttpRequest) {
                inMessage = true;
                sawMessage = true;
                stopTimer();
            }
            if (message instanceof LastHttpContent) {
                inMessage = false;
                sawMessage = true;
            }
            super.channelRead(ctx, message);
        }
    }
}
