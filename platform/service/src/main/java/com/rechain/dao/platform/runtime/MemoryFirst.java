package com.rechain.dao.platform.runtime;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableContext;
import io.quarkus.arc.ManagedContext;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.virtual.threads.VirtualThreads;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Serves a read request on the event loop if all its data is cached in memory; otherwise runs it
 * again on a virtual thread. So the read must have no side effects, and everything in it that may
 * block must call {@link #leaveEventLoop} first.
 */
@ApplicationScoped
public class MemoryFirst {
    private static final ScopedValue<Boolean> FROM_MEMORY = ScopedValue.newInstance();
    private static final NotInMemory NOT_IN_MEMORY = new NotInMemory();

    private final CurrentIdentityAssociation identity;
    private final ExecutorService virtualThreads;
    private final Counter fromMemory;
    private final Counter onThread;

    MemoryFirst(
            CurrentIdentityAssociation identity,
            @VirtualThreads ExecutorService virtualThreads,
            MeterRegistry metrics) {
        this.identity = identity;
        this.virtualThreads = virtualThreads;
        fromMemory = metrics.counter("dao.answers", "from", "memory");
        onThread = metrics.counter("dao.answers", "from", "thread");
    }

    private static final class NotInMemory extends RuntimeException {
        NotInMemory() {
            super("The answer is not in memory", null, false, false);
        }
    }

    /** Aborts a read on the event loop, to be rerun on a thread. Elsewhere it does nothing. */
    public static void leaveEventLoop() {
        if (FROM_MEMORY.isBound()) {
            throw NOT_IN_MEMORY;
        }
    }

    /** The response of {@code read}. Call it from a resource method that runs on the event loop. */
    public CompletionStage<Response> answer(Supplier<Response> read) {
        try {
            if (identifyCaller()) {
                Response response = ScopedValue.where(FROM_MEMORY, true).call(read::get);
                fromMemory.increment();
                return CompletableFuture.completedFuture(response);
            }
        } catch (NotInMemory _) {
            // The read is repeated below.
        }
        onThread.increment();
        return onThread(read);
    }

    /**
     * Returns false if the caller cannot be identified at once. The read then fails in the usual
     * way, on its thread.
     */
    private boolean identifyCaller() {
        CompletableFuture<SecurityIdentity> caller =
                identity.getDeferredIdentity().subscribeAsCompletionStage();
        if (caller.state() != Future.State.SUCCESS) {
            return false;
        }
        identity.setIdentity(caller.resultNow());
        return true;
    }

    private CompletionStage<Response> onThread(Supplier<Response> read) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        InjectableContext.ContextState request = Arc.container().requestContext().getState();
        // Start only after the event loop has left the request scope, which both threads share.
        Vertx.currentContext()
                .runOnContext(_ ->
                        virtualThreads.execute(() -> {
                            try {
                                response.complete(inScope(request, read));
                            } catch (RuntimeException | Error e) {
                                response.completeExceptionally(e);
                            }
                        }));
        return response;
    }

    private static Response inScope(
            InjectableContext.ContextState request, Supplier<Response> read) {
        ManagedContext scope = Arc.container().requestContext();
        scope.activate(request);
        try {
            return read.get();
        } finally {
            scope.deactivate();
        }
    }
}
