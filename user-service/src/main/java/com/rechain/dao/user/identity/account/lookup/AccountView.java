package com.rechain.dao.user.identity.account.lookup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.shared.picture.PictureKey;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An account as its own user sees it. */
@Schema(name = "Account")
public record AccountView(
        UUID id,
        @Schema(examples = "ada") String handle,
        @Schema(examples = "Ada Lovelace") String displayName,
        @Schema(examples = "ada@example.org") String email,
        @Nullable Instant emailVerifiedAt,
        @Schema(examples = "en-GB") @Nullable String locale,
        @Schema(examples = "Europe/London") @Nullable String timeZone,
        @Schema(
                        examples = PictureKey.EXAMPLE,
                        description = "The key of my picture, which is at /images/{key}")
                @Nullable String avatar,
        AccountStatus status,
        Instant createdAt,
        Instant updatedAt,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WalletView wallet,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(
                        examples = "ada@example.org",
                        description =
                                "Where a wallet's account gets mails. Its email is a placeholder")
                @Nullable String notificationEmail,
        @JsonInclude(JsonInclude.Include.NON_NULL)
                @Schema(description = "My statement as a delegate")
                @Nullable String statement,
        @JsonIgnore long version) {

    /** The confirmed email address for notifications. Never send a link there that gives access. */
    public Optional<String> noticeAddress() {
        return Optional.ofNullable(emailVerifiedAt == null ? notificationEmail : email);
    }

    /** The confirmed email address, normalized so that all its spellings are equal. */
    public Optional<String> confirmedMailbox() {
        return emailVerifiedAt == null
                ? Optional.empty()
                : EmailAddress.parse(email).map(EmailAddress::mailbox);
    }

    /** The values for the templates of mails to this account. */
    public Map<String, String> mailValues() {
        Map<String, String> values = new HashMap<>();
        values.put("handle", handle);
        values.put("displayName", displayName);
        if (timeZone != null) {
            values.put("timeZone", timeZone);
        }
        return values;
    }

    /** The email address, handle and name, from which a password must not be built. */
    public List<String> ownNames() {
        return List.of(email, handle, displayName);
    }
}
