package com.rechain.dao.platform.runtime.production;

import com.rechain.dao.platform.runtime.InternalConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Checks that the internal secret is long enough to be hard to guess. */
@ApplicationScoped
public class InternalSecretCheck implements ProductionCheck {
    private static final int MIN_LENGTH = 24;

    private final InternalConfig config;

    InternalSecretCheck(InternalConfig config) {
        this.config = config;
    }

    @Override
    public List<Finding> findings() {
        int length = config.secret().map(String::length).orElse(0);
        return length >= MIN_LENGTH
                ? List.of()
                : List.of(
                        Finding.stop(
                                "dao.internal.secret (DAO_INTERNAL_SECRET) must have at least "
                                        + MIN_LENGTH
                                        + " characters"));
    }
}
