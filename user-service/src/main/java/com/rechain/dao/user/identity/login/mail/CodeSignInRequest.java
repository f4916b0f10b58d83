package com.rechain.dao.user.identity.login.mail;

import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to sign in by the code in a mail. */
public record CodeSignInRequest(
        @Schema(required = true, examples = ExampleAccounts.DEMO_EMAIL, maxLength = 254)
                @NotNull
                @EmailForm
                String email,
        @Schema(
                        required = true,
                        examples = "1234 5678",
                        maxLength = 32,
                        description = "Eight digits; other characters are ignored")
                @NotNull
                @Size(max = 32)
                String code) {
    /** The code as ASCII digits, even if it was typed in another writing system. */
    String digits() {
        return code.codePoints()
                .filter(Character::isDigit)
                .mapToObj(digit -> Integer.toString(Character.digit(digit, 10)))
                .collect(Collectors.joining());
    }

    /** Leaves address and code out, so that no log has them. */
    @Override
    public String toString() {
        return "CodeSignInRequest[…]";
    }
}
