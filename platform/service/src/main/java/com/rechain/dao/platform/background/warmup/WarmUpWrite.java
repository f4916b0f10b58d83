package com.rechain.dao.platform.background.warmup;

/**
 * A write that a new instance performs to warm up. It runs in a transaction that is always rolled
 * back, so it may write only to the primary.
 */
@FunctionalInterface
public interface WarmUpWrite {
    void perform();
}
