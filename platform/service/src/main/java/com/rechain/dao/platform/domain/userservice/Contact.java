package com.rechain.dao.platform.domain.userservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.text.WalletNames;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The mail address, language and time zone of a person.
 *
 * @param address null if the account has no confirmed mail address
 * @param locale the language, such as {@code de} or {@code pt-BR}
 * @param timeZone the time zone, such as {@code Europe/Vienna}
 * @param shared whether another member has the same mail address; null means no
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Contact(
        UUID id,
        @Nullable String address,
        @Nullable String locale,
        @Nullable String timeZone,
        @Nullable String displayName,
        @Nullable String handle,
        @Nullable Boolean shared,
        @Nullable String walletAddress) {

    /** A person without a shared mail address or a wallet. */
    public Contact(
            UUID id,
            @Nullable String address,
            @Nullable String locale,
            @Nullable String timeZone,
            @Nullable String displayName,
            @Nullable String handle) {
        this(id, address, locale, timeZone, displayName, handle, null, null);
    }

    /** The name to show to other people. */
    public @Nullable String label() {
        return displayName == null ? null : WalletNames.label(displayName, walletAddress);
    }

    /** Whether another member has the same mail address. Such a person cannot sign in. */
    public boolean sharesAddress() {
        return shared != null && shared;
    }
}
