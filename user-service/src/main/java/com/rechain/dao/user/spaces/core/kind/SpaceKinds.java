package com.rechain.dao.user.spaces.core.kind;

import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the kind of a space, and finds the policy of a kind. */
@ApplicationScoped
public class SpaceKinds {
    private final List<SpacePolicy> policies;

    SpaceKinds(@All List<SpacePolicy> policies) {
        this.policies = policies;
    }

    /** Chooses the kind by the optional ERC-20 token of a space, its settings or a request. */
    public static SpaceKind of(@Nullable Record token) {
        return of(token != null);
    }

    public static SpaceKind of(boolean hasToken) {
        return hasToken ? SpaceKind.TOKEN : SpaceKind.MEMBERS;
    }

    public SpacePolicy policy(SpaceKind kind) {
        return kind.select(policies);
    }
}
