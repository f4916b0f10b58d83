package com.rechain.dao.user.identity.address.change;

import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to change the email address of an account. */
public record ChangeAddressRequest(
        @Schema(required = true, examples = "babbage@example.org", maxLength = 254)
                @NotNull
                @EmailForm
                String email,
        // Not the demo password, so that trying the example cannot change demo data.
        @Schema(required = true, examples = ExampleAccounts.NEW_PASSWORD)
                @NotNull
                @Size(min = 1, max = 256)
                String currentPassword) {
    /** Leaves address and password out, so that no log has them. */
    @Override
    public String toString() {
        return "ChangeAddressRequest[…]";
    }
}
