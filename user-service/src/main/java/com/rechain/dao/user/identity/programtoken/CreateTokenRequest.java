package com.rechain.dao.user.identity.programtoken;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request for a new program token (a personal API token). */
public record CreateTokenRequest(
        @Schema(required = true, examples = "Monthly report", minLength = 1, maxLength = 100)
                @NotNull
                @PlainText(min = 1, max = 100)
                String name,
        @Schema(
                        required = true,
                        description =
                                "READ: what you can read. VOTE: also vote. MANAGE: also everything else, but not your"
                                        + " password, address and tokens, and nothing as an operator of the platform")
                @NotNull
                TokenScope scope,
        @Schema(required = true, examples = "90", minimum = "1", maximum = "366")
                @NotNull
                @Min(1)
                @Max(366)
                Integer expiresInDays,
        @Schema(required = true, examples = ExampleAccounts.NEW_PASSWORD)
                @NotNull
                @Size(min = 1, max = 256)
                String currentPassword) {
    public CreateTokenRequest {
        // Null is possible here: validation runs later and rejects it.
        if (name != null) {
            name = WrittenText.cleanLine(name);
        }
    }

    /** Leaves the password out, so that no log has it. */
    @Override
    public String toString() {
        return "CreateTokenRequest[" + scope + "]";
    }
}
