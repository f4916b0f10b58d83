package com.rechain.dao.platform.text;

import org.jspecify.annotations.Nullable;

/** Adds a wallet's address to its name, because anyone can choose any name. */
public final class WalletNames {
    private WalletNames() {}

    /** For example "0x9670…715c · Ines". The name of an account without a wallet is unchanged. */
    public static String label(String name, @Nullable String walletAddress) {
        if (walletAddress == null || name.equalsIgnoreCase(walletAddress)) {
            return name;
        }
        String end = walletAddress.substring(walletAddress.length() - 4);
        return walletAddress.substring(0, 6) + "…" + end + " · " + name;
    }
}
