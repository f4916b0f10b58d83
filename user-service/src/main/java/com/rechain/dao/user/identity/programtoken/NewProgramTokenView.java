package com.rechain.dao.user.identity.programtoken;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A new program token (a personal API token), with its secret. */
@Schema(name = "NewProgramToken")
public record NewProgramTokenView(
        @Schema(description = "The secret. It is shown only now") String token,
        ProgramTokenView details) {
    /** Leaves the secret out, so that no log has it. */
    @Override
    public String toString() {
        return "NewProgramTokenView[" + details.id() + "]";
    }
}
