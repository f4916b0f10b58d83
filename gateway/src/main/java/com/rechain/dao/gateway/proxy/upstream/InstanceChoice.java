package com.rechain.dao.gateway.proxy.upstream;

/** The result of choosing an instance for an attempt. */
public sealed interface InstanceChoice {
    /** Use this instance; the request already counts towards its limit. */
    record Chosen(UpstreamInstance instance) implements InstanceChoice {}

    /** All available instances have reached their limit. */
    record Full() implements InstanceChoice {}

    /** No instance is available. */
    record NoneLeft() implements InstanceChoice {}
}
