package com.rechain.dao.user.identity.account;

import com.rechain.dao.platform.text.WrittenText;
import java.text.Normalizer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the stored name of an account from the chosen one. A wallet's address is part of its stored
 * name, so no list, mail or export can show the name without it.
 */
final class DisplayNames {

    private static final int MAX_LENGTH = 100;

    // A whole or shortened address, also with Greek or Cyrillic letters for "0x".
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "(?iu)[0oοо][x×χх](?:[\\da-f]{20,}|[\\p{L}\\d]{3,} ?(?:\\.{2,}|·{2,}|[…⋯]) ?[\\p{L}\\d]{3,})[ ·]*");
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cf}\\p{M}]");

    private DisplayNames() {}

    /** The address comes first, because long names are cut at their end. */
    static String of(String chosen, @Nullable String wallet) {
        String name = withoutAddresses(chosen);
        if (wallet == null) {
            return name.isEmpty() ? "Unnamed" : name;
        }
        if (name.isEmpty()) {
            return wallet;
        }
        String whole =
                wallet.substring(0, 6) + "…" + wallet.substring(wallet.length() - 4) + " · " + name;
        int length = Math.min(MAX_LENGTH, whole.codePointCount(0, whole.length()));
        return whole.substring(0, whole.offsetByCodePoints(0, length));
    }

    /**
     * Removes them instead of refusing the name, which may come from a provider or an invitation.
     */
    private static String withoutAddresses(String name) {
        String rest = ADDRESS.matcher(name).replaceAll("");
        if (!rest.equals(name)) {
            return withoutAddresses(WrittenText.cleanLine(rest));
        }
        String plain =
                UNSEEN.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD)).replaceAll("");
        return ADDRESS.matcher(plain).find() ? "" : name;
    }
}
