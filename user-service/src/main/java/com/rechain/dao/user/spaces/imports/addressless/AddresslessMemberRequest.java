package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request that adds a member without an email address. */
public record AddresslessMemberRequest(
        @Schema(examples = "Finn Berg", maxLength = 100) @NotNull @PlainText(min = 1, max = 100)
                String name,
        @Schema(
                        examples = "1",
                        pattern = Weight.FORM,
                        description =
                                "By default the space gives it. With 0, the person can only hold proxies")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String weight,
        @Schema(
                        description =
                                "The address of a member or invitee, to which this person's mails go too")
                @EmailForm
                @Nullable String sharedAddress,
        @Schema(examples = "de", description = "The language of mails and letters, as a BCP 47 tag")
                @LanguageTag
                @Nullable String locale) {

    @SuppressWarnings("NullAway") // Validation runs later and rejects a missing name.
    public AddresslessMemberRequest {
        name = name == null ? null : WrittenText.cleanLine(name);
    }

    NewAddresslessMember member() {
        return new NewAddresslessMember(name, Weight.ofValidated(weight), sharedAddress, locale);
    }
}
