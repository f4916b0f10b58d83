package com.rechain.dao.user.spaces.members.invitation.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.HandleForm;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitations;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The body of a request that invites a person or makes an open link. */
@Schema(description = "Exactly one of userId, handle, email and openLink says who is invited.")
public record InviteRequest(
        @Nullable UUID userId,
        @Schema(examples = "ada") @HandleForm @Nullable String handle,
        @Schema(examples = "ada@example.org") @EmailForm @Nullable String email,
        @Schema(
                        description =
                                "true for a link that everyone can use who has it. It can only give the role MEMBER")
                @Nullable Boolean openLink,
        @Schema(examples = "MEMBER", defaultValue = "MEMBER") @Nullable SpaceRole role,
        @Schema(
                        examples = "1",
                        pattern = Weight.FORM,
                        description =
                                "A whole number of up to 38 digits. By default the space gives it.")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String weight,
        @Schema(examples = "We would love to have you.", maxLength = 1000)
                @PlainText(max = 1000, lines = true)
                @Nullable String message,
        @Schema(examples = "30", defaultValue = "30") @Min(1) @Max(90) @Nullable Integer validDays,
        // Nulls are omitted, so that the idempotency hash of older requests stays the same.
        @Schema(
                        examples = "Ada Lovelace",
                        maxLength = 100,
                        description =
                                "Only with email. The mail greets the person by it, and a new account gets it")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @PlainText(min = 1, max = 100)
                @Nullable String name,
        @Schema(
                        examples = "de",
                        description =
                                "The language of the mail, as a BCP 47 tag; by default mine. People with an account get it in their own language")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @LanguageTag
                @Nullable String locale) {
    public InviteRequest {
        message = message == null ? null : WrittenText.clean(message);
        name = name == null ? null : WrittenText.cleanLine(name);
    }

    /** Whether the request names one person, or asks for an open link. */
    @AssertTrue(message = "must have exactly one of userId, handle, email and openLink")
    @Schema(hidden = true)
    boolean isForOne() {
        int named = (userId == null ? 0 : 1) + (handle == null ? 0 : 1) + (email == null ? 0 : 1);
        return named + (wantsLink() ? 1 : 0) == 1;
    }

    /** Whether an open link offers only the role MEMBER, since anyone may pass it on. */
    @AssertTrue(message = "must have the role MEMBER if it is an open link")
    @Schema(hidden = true)
    boolean isHarmlessLink() {
        return !wantsLink() || role == null || role == SpaceRole.MEMBER;
    }

    /** Whether a name is only sent together with an email address. */
    @AssertTrue(message = "must have a name only together with email")
    @Schema(hidden = true)
    boolean isNamedByAddress() {
        return name == null || email != null;
    }

    boolean wantsLink() {
        return Boolean.TRUE.equals(openLink);
    }

    InvitationOffer offer() {
        return new InvitationOffer(
                role == null ? SpaceRole.MEMBER : role,
                Weight.ofValidated(weight),
                message == null ? "" : message,
                name,
                locale);
    }

    Duration validFor() {
        return validDays == null ? Invitations.DEFAULT_LIFETIME : Duration.ofDays(validDays);
    }
}
