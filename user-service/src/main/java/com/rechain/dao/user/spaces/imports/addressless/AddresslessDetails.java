package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.email.EmailForm;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The editable details of a member who has no email address of their own. */
public record AddresslessDetails(
        @Schema(examples = "Eva Lind", maxLength = 100) @NotNull @PlainText(min = 1, max = 100)
                String name,
        @Schema(
                        nullable = true,
                        description =
                                "The address of a member or invitee; null for a person who gets letters")
                @EmailForm
                @Nullable String sharedAddress,
        @Schema(
                        readOnly = true,
                        description =
                                "Whether that address is the member's own, so that its reader can take the membership over")
                @Nullable Boolean ownAddress) {

    @SuppressWarnings("NullAway") // Validation runs later and rejects a missing name.
    public AddresslessDetails {
        name = name == null ? null : WrittenText.cleanLine(name);
    }
}
