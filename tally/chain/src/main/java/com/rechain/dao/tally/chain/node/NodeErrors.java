package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.node.NodeException.Failure;
import java.util.Optional;
import java.util.regex.Pattern;

/** Classifies a node's error by its message, because providers share no error codes. */
final class NodeErrors {

    private static final Pattern QUOTA =
            anyOf("payment required", "(daily|monthly) (request|credit|capacity)", "quota ex");
    private static final Pattern RATE_LIMIT =
            anyOf("rate.?limit", "rate exceeded", "too many requests", "request limit");
    private static final Pattern NO_STATE =
            anyOf(
                    "missing ?trie ?node",
                    "prun(ed|ing)",
                    "historical",
                    "archive",
                    "BlockOutOfRange",
                    "(no|unknown) state",
                    "state .{0,80}(not available|unavailable|discarded)");
    private static final Pattern NO_BLOCK =
            anyOf(
                    "(header|block|resource) .{0,80}not (be )?found",
                    "(unknown|not find) block",
                    "block is out of range",
                    "beyond (current )?head");

    private NodeErrors() {}

    /** Converts a JSON-RPC error to an exception. */
    static NodeException of(JsonNode error) {
        int code = error.path("code").asInt();
        String words = errorText(error);
        if (code == 402 || QUOTA.matcher(words).find()) {
            return quotaUsedUp();
        }
        if (code == 429 || RATE_LIMIT.matcher(words).find()) {
            return new NodeException(Failure.RATE_LIMITED, "limits the rate of calls");
        }
        return missingBlockError(words)
                .orElseGet(() -> new NodeException("answered with error " + code));
    }

    /** Converts an HTTP status other than 200, and any error in the body, to an exception. */
    static NodeException of(int status, JsonNode error) {
        String words = errorText(error);
        if (status == 402 || QUOTA.matcher(words).find()) {
            return quotaUsedUp();
        }
        String message = "answered with HTTP status " + status;
        return switch (status) {
            case 401, 404 -> new NodeException(Failure.UNREACHABLE, message);
            case 429 -> new NodeException(Failure.RATE_LIMITED, message);
            case 502, 503, 504 -> new NodeException(Failure.BUSY, message);
            // Other statuses may stand for a limit on the size of a request.
            default -> missingBlockError(words).orElseGet(() -> new NodeException(message));
        };
    }

    /** Neither a smaller request nor a short wait helps. */
    private static NodeException quotaUsedUp() {
        return new NodeException(Failure.UNREACHABLE, "has used up the quota of its plan");
    }

    private static Optional<NodeException> missingBlockError(String words) {
        if (NO_STATE.matcher(words).find()) {
            return Optional.of(
                    NodeException.lackingBlock(
                            "lacks the state of that block, which an archive node keeps"));
        }
        return NO_BLOCK.matcher(words).find()
                ? Optional.of(NodeException.lackingBlock("does not have that block"))
                : Optional.empty();
    }

    private static String errorText(JsonNode error) {
        return error.path("message").asText() + "\n" + error.path("data").asText();
    }

    private static Pattern anyOf(String... phrases) {
        return Pattern.compile(String.join("|", phrases), Pattern.CASE_INSENSITIVE);
    }
}
