package com.rechain.dao.user.spaces.core.space.founding;

import com.rechain.dao.user.spaces.core.kind.KindSpecific;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.function.Supplier;

/** Turns the request for a new space into the values to store. */
public interface SpaceFounding extends KindSpecific {
    /**
     * Makes any remote calls now, outside a transaction. The returned supplier may still reject the
     * request. An idempotent retry skips the supplier and gets the stored response.
     */
    Supplier<NewSpace> prepare(CreateSpaceRequest request, UUID founder);

    /** A member space needs nothing but the request. */
    @ApplicationScoped
    class ForMembers implements SpaceFounding {
        @Override
        public Supplier<NewSpace> prepare(CreateSpaceRequest request, UUID founder) {
            return request::space;
        }
    }
}
