package com.rechain.dao.user.identity.programtoken;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The short-lived access token that a program gets in exchange for its personal API token. */
@Schema(name = "ProgramAccess")
public record ProgramAccessView(
        @Schema(description = "A JSON Web Token (RFC 9068)") String accessToken,
        @Schema(examples = "Bearer") String tokenType,
        @Schema(examples = "600", description = "Seconds") long expiresIn,
        TokenScope scope) {
    /** Leaves the access token out, so that no log has it. */
    @Override
    public String toString() {
        return "ProgramAccessView[" + scope + "]";
    }
}
