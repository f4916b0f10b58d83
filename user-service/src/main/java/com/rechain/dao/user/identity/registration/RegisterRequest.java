package com.rechain.dao.user.identity.registration;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.HandleForm;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a registration. */
public record RegisterRequest(
        @Schema(required = true, examples = ExampleAccounts.NEW_EMAIL, maxLength = 254)
                @NotNull
                @EmailForm
                String email,
        @Schema(
                        required = true,
                        examples = ExampleAccounts.NEW_HANDLE,
                        minLength = 3,
                        maxLength = 32,
                        pattern = "^[a-z0-9_-]{3,32}$")
                @NotNull
                @HandleForm
                String handle,
        @Schema(
                        required = true,
                        examples = ExampleAccounts.NEW_NAME,
                        minLength = 1,
                        maxLength = 100)
                @NotNull
                @PlainText(min = 1, max = 100)
                String displayName,
        @Schema(
                        required = true,
                        examples = ExampleAccounts.NEW_PASSWORD,
                        minLength = 15,
                        maxLength = 128,
                        description =
                                "Any characters. Only well-known passwords and your own names are refused.")
                @NotNull
                String password,
        @Schema(
                        examples = "en-GB",
                        description =
                                "The language of mails to you, as a BCP 47 tag. By default English")
                @LanguageTag
                @Nullable String locale) {
    public RegisterRequest {
        // Null is possible here: validation runs later and rejects it.
        if (displayName != null) {
            displayName = WrittenText.cleanLine(displayName);
        }
    }

    /** Leaves password and address out, so that no log has them. */
    @Override
    public String toString() {
        return "RegisterRequest[" + handle + "]";
    }
}
