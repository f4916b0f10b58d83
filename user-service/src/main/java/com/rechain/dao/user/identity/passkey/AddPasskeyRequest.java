package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.identity.passkey.browser.CreatedCredential;
import com.rechain.dao.user.shared.text.PlainText;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to register a passkey. */
public record AddPasskeyRequest(
        @Schema(required = true, examples = "My phone", minLength = 1, maxLength = 100)
                @NotNull
                @PlainText(min = 1, max = 100)
                String name,
        @Schema(required = true) @NotNull @Valid CreatedCredential credential) {
    public AddPasskeyRequest {
        // Null is possible here: validation runs later and rejects it.
        if (name != null) {
            name = WrittenText.cleanLine(name);
        }
    }
}
