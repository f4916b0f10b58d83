package com.rechain.dao.user.identity.login.password;

import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to change the password. */
public record ChangePasswordRequest(
        // Not the demo password, so that trying the example cannot change demo data.
        @Schema(required = true, examples = ExampleAccounts.NEW_PASSWORD)
                @NotNull
                @Size(min = 1, max = 256)
                String currentPassword,
        @Schema(
                        required = true,
                        examples = "notes upon the memoir by Menabrea",
                        minLength = 15,
                        maxLength = 128)
                @NotNull
                String newPassword) {
    /** Leaves both passwords out, so that no log has them. */
    @Override
    public String toString() {
        return "ChangePasswordRequest[…]";
    }
}
