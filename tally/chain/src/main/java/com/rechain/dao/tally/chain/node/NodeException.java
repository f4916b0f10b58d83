package com.rechain.dao.tally.chain.node;

import java.util.Objects;

/**
 * No blockchain node gave a usable response. The message is safe to show: it contains neither a
 * node's URL nor the node's error text, which can repeat the API key in that URL. For the same
 * reason there is no cause.
 */
public class NodeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure, from the least to the most promising for another attempt. */
    public enum Failure {
        /** There is no connection to a node of this chain, or its key or plan allows no calls. */
        UNREACHABLE,
        /** A timeout or an overloaded provider: a later request may succeed. */
        BUSY,
        /** A rate limit: the same request may succeed in a moment. */
        RATE_LIMITED,
        /** An error or an unusable answer: a smaller request may succeed. */
        REFUSED
    }

    private final Failure failure;
    private final boolean lacksBlock;

    public NodeException(String message) {
        this(Failure.REFUSED, message);
    }

    public NodeException(Failure failure, String message) {
        this(failure, message, false);
    }

    NodeException(Failure failure, String message, boolean lacksBlock) {
        super(message);
        this.failure = failure;
        this.lacksBlock = lacksBlock;
    }

    static NodeException lackingBlock(String message) {
        return new NodeException(Failure.REFUSED, message, true);
    }

    public Failure failure() {
        return failure;
    }

    public boolean isTemporary() {
        return failure == Failure.BUSY || failure == Failure.RATE_LIMITED;
    }

    public boolean isRefusal() {
        return failure == Failure.REFUSED;
    }

    /** Whether the refusal is for a block or a state that the nodes do not have, or not yet. */
    public boolean lacksBlock() {
        return lacksBlock;
    }

    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
