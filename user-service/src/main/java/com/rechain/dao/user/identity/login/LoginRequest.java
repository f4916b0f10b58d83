package com.rechain.dao.user.identity.login;

import com.rechain.dao.user.shared.text.HandleForm;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request to sign in. */
@Schema(description = "Send either email or handle.")
public record LoginRequest(
        @Schema(examples = ExampleAccounts.DEMO_EMAIL, maxLength = 254) @EmailForm
                @Nullable String email,
        @Schema(
                        description =
                                "Only for an account whose address others hold: it has no address to sign in by",
                        maxLength = 32)
                @HandleForm
                @Nullable String handle,
        // The limit is 128 characters; {@code @Size} counts UTF-16 units, up to two for each.
        @Schema(
                        required = true,
                        examples = ExampleAccounts.DEMO_PASSWORD,
                        minLength = 1,
                        maxLength = 128)
                @NotNull
                @Size(min = 1, max = 256)
                String password) {
    /** Leaves address and password out, so that no log has them. */
    @Override
    public String toString() {
        return "LoginRequest[…]";
    }
}
