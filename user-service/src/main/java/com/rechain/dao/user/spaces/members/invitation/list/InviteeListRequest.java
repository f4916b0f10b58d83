package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.LanguageTag;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.ListCell;
import com.rechain.dao.user.spaces.imports.list.ListQuery;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An uploaded list of people to invite, with default values for its empty cells. */
@Schema(name = "InvitationListRequest")
public record InviteeListRequest(
        @Schema(description = "The file in Base64", examples = "YWRhQGV4YW1wbGUub3Jn") @NotNull
                String file,
        @Schema(examples = "MEMBER", defaultValue = "MEMBER") @Nullable SpaceRole role,
        @Schema(
                        examples = "1",
                        pattern = Weight.FORM,
                        description = "By default the space gives it")
                @Pattern(regexp = Weight.FORM, message = Weight.FORM_MESSAGE)
                @Nullable String weight,
        @Schema(examples = "We would love to have you.", maxLength = 1000)
                @PlainText(max = 1000, lines = true)
                @Nullable String message,
        @Schema(examples = "de", description = "The language of the mails, as a BCP 47 tag")
                @LanguageTag
                @Nullable String locale,
        @Schema(description = "Texts that replace cells of the file") @Size(max = 5_000)
                @Nullable List<@NotNull @Valid ListCell> corrections) {

    public InviteeListRequest {
        message = message == null ? null : WrittenText.clean(message);
    }

    byte[] content() {
        return ListQuery.decode(file);
    }

    InvitationOffer offer() {
        return new InvitationOffer(
                Objects.requireNonNullElse(role, SpaceRole.MEMBER),
                Weight.ofValidated(weight),
                Objects.requireNonNullElse(message, ""),
                null,
                locale);
    }
}
