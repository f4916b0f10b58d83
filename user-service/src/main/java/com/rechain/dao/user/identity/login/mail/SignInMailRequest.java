package com.rechain.dao.user.identity.login.mail;

import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request for a sign-in mail. */
public record SignInMailRequest(
        @Schema(required = true, examples = ExampleAccounts.DEMO_EMAIL, maxLength = 254)
                @NotNull
                @EmailForm
                String email) {
    /** Leaves the address out, so that no log has it. */
    @Override
    public String toString() {
        return "SignInMailRequest[…]";
    }
}
