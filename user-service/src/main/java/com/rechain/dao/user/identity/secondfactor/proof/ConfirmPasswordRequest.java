package com.rechain.dao.user.identity.secondfactor.proof;

import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to re-enter the password. */
public record ConfirmPasswordRequest(
        @Schema(required = true, examples = ExampleAccounts.NEW_PASSWORD)
                @NotNull
                @Size(min = 1, max = 256)
                String currentPassword) {
    /** Leaves the password out, so that no log has it. */
    @Override
    public String toString() {
        return "ConfirmPasswordRequest[…]";
    }
}
