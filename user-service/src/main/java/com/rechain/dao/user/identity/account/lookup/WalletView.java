package com.rechain.dao.user.identity.account.lookup;

import com.rechain.dao.platform.text.WalletNames;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The blockchain wallet with which an account signs in. */
@Schema(name = "Wallet")
public record WalletView(
        @Schema(examples = "1") long chainId,
        @Schema(examples = ExampleAccounts.WALLET, description = "In lower case") String address) {
    private static final int ID_VERSION = 8;

    /** Whether the id is derived from a wallet's address. Such an id may have no account yet. */
    public static boolean isWalletId(UUID id) {
        return id.version() == ID_VERSION;
    }

    /** The name in an {@code account} row, prefixed with the short wallet address, if any. */
    public static @Nullable String label(ResultSet row, String nameColumn) throws SQLException {
        String name = row.getString(nameColumn);
        return name == null ? null : WalletNames.label(name, row.getString("wallet_address"));
    }

    /** The wallet in a row of {@code account}; null for other accounts and closed ones. */
    public static @Nullable WalletView read(ResultSet row) throws SQLException {
        String address = row.getString("wallet_address");
        return address == null ? null : new WalletView(row.getLong("wallet_chain_id"), address);
    }
}
