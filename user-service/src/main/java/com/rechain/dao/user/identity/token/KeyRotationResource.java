package com.rechain.dao.user.identity.token;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.user.shared.security.SecurityLog;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Lets operators rotate the signing keys. The gateway does not route it. */
@Path("/internal/v1/signing-keys/rotation")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class KeyRotationResource {
    private final SigningKeys keys;
    private final SecurityLog log;

    KeyRotationResource(SigningKeys keys, SecurityLog log) {
        this.keys = keys;
        this.log = log;
    }

    /** {@code compromised} revokes the current keys at once, because they may have leaked. */
    public record RotationRequest(boolean compromised) {}

    /** The id of the key that signs next. */
    public record RotationView(String kid) {}

    @POST
    @Operation(hidden = true)
    public RotationView rotate(@NotNull RotationRequest request) {
        String kid = request.compromised() ? keys.replaceCompromised() : keys.rotate();
        log.keysRotated(kid, request.compromised());
        return new RotationView(kid);
    }
}
