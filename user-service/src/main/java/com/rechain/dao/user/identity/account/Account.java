package com.rechain.dao.user.identity.account;

import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.shared.picture.PictureChange;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A person's account. It is {@link AccountStatus#ACTIVE} until {@link #suspend} or {@link #close},
 * and again after {@link #restore}.
 */
@Entity
@Table(name = "account")
public class Account {
    /** Key prefix of accounts without an email address. It matches no sign-in. */
    private static final String NO_ADDRESS_KEY = "no-address:";

    @Id private UUID id;

    @Column private String handle;

    @Column(name = "display_name")
    private String displayName;

    @Column private String email;

    @Column(name = "email_key")
    private String emailKey;

    @Column(name = "email_verified_at")
    private @Nullable Instant emailVerifiedAt;

    @Column private @Nullable String locale;

    @Column(name = "time_zone")
    private @Nullable String timeZone;

    @Column private @Nullable String avatar;

    /** Set only for a member without an email address: the space that manages the account. */
    @Column(name = "home_space_id")
    private @Nullable UUID homeSpaceId;

    /** An email address that such a member shares with others. It cannot be used to sign in. */
    @Column(name = "shared_address")
    private @Nullable String sharedAddress;

    @Column(name = "wallet_chain_id")
    private @Nullable Long walletChainId;

    @Column(name = "wallet_address")
    private @Nullable String walletAddress;

    @Column(name = "notification_address")
    private @Nullable String notificationAddress;

    @Column private @Nullable String statement;

    @Enumerated(EnumType.STRING)
    @Column
    private AccountStatus status;

    @Column(name = "created_at")
    private Instant createdAt;

    @Column(name = "updated_at")
    private Instant updatedAt;

    @Version private long version;

    /** For Hibernate only. */
    protected Account() {}

    static Account register(UUID id, NewAccount registered, Instant now) {
        Account account = new Account();
        account.id = id;
        account.handle = registered.handle().text();
        account.email = registered.email().text();
        account.emailKey = registered.email().key();
        account.displayName = registered.displayName();
        account.locale = registered.locale();
        account.status = AccountStatus.ACTIVE;
        account.createdAt = now;
        account.updatedAt = now;
        return account;
    }

    /**
     * Creates an account whose email address another account holds. It gets the address by
     * confirming it; until then the user signs in with the handle.
     */
    static Account registerClaimant(UUID id, NewAccount registered, Instant now) {
        Account account = register(id, registered, now);
        account.emailKey = NO_ADDRESS_KEY + id;
        return account;
    }

    /** Creates an account that cannot sign in. A space's admins manage it for a member. */
    static Account addressless(
            UUID id,
            NewAccount registered,
            UUID spaceId,
            @Nullable String sharedAddress,
            Instant now) {
        Account account = registerClaimant(id, registered, now);
        account.homeSpaceId = spaceId;
        account.sharedAddress = sharedAddress;
        return account;
    }

    /** Turns this new or closed account into the active account of a wallet. */
    void openFor(WalletView wallet, NewAccount names, Instant now) {
        walletChainId = wallet.chainId();
        walletAddress = wallet.address();
        handle = names.handle().text();
        displayName = names.displayName();
        locale = names.locale();
        loseAddress(now);
        restore(now);
    }

    void setNotificationAddress(@Nullable String address, Instant now) {
        notificationAddress = address;
        updatedAt = now;
    }

    boolean isAddressless() {
        return homeSpaceId != null;
    }

    /** Updates the name and shared email address of an {@link #addressless} account. */
    void updateNameAndSharedAddress(String name, @Nullable String address, Instant now) {
        displayName = name;
        sharedAddress = address;
        updatedAt = now;
    }

    /** Copies a user's {@code own} profile into this {@link #addressless} account. */
    void adoptProfile(AccountView own, @Nullable String key, Instant now) {
        handle = own.handle();
        displayName = own.displayName();
        email = own.email();
        emailKey = key == null ? NO_ADDRESS_KEY + id : key;
        emailVerifiedAt = own.emailVerifiedAt();
        locale = own.locale() == null ? locale : own.locale();
        timeZone = own.timeZone();
        homeSpaceId = null;
        sharedAddress = null;
        updatedAt = now;
    }

    /** The lookup key of the email address; null if the account has none. */
    @Nullable String addressKey() {
        return hasAddress() ? emailKey : null;
    }

    /** Sets the email address and marks it as verified. */
    void confirmAddress(EmailAddress address, Instant now) {
        email = address.text();
        emailKey = address.key();
        emailVerifiedAt = now;
        updatedAt = now;
    }

    /** Replaces the email address with a placeholder, so another account can take it. */
    void loseAddress(Instant now) {
        email = id + EmailOwnership.NO_MAILBOX;
        emailKey = NO_ADDRESS_KEY + id;
        emailVerifiedAt = null;
        updatedAt = now;
    }

    boolean hasAddress() {
        return !emailKey.startsWith(NO_ADDRESS_KEY);
    }

    boolean hasConfirmedAddress() {
        return emailVerifiedAt != null;
    }

    /** Changes the fields that {@code change} has; the others stay as they are. */
    void update(ProfileChange change, Instant now) {
        displayName = change.displayName() == null ? displayName : change.displayName();
        if (change.statement() != null) {
            statement = change.statement().isEmpty() ? null : change.statement();
        }
        locale = change.locale() == null ? locale : change.locale();
        timeZone = change.timeZone() == null ? timeZone : change.timeZone();
        avatar = PictureChange.apply(change.avatar(), avatar);
        updatedAt = now;
    }

    void suspend(Instant now) {
        status = AccountStatus.SUSPENDED;
        updatedAt = now;
    }

    void restore(Instant now) {
        status = AccountStatus.ACTIVE;
        updatedAt = now;
    }

    /** Replaces everything that identifies the person. */
    void close(Instant now) {
        String digits = id.toString().replace("-", "");
        handle = Handle.CLOSED_PREFIX + digits.substring(digits.length() - 24);
        displayName = "Deleted account";
        email = "deleted:" + id;
        emailKey = email;
        emailVerifiedAt = null;
        locale = null;
        timeZone = null;
        avatar = null;
        sharedAddress = null;
        walletChainId = null;
        walletAddress = null;
        notificationAddress = null;
        statement = null;
        status = AccountStatus.DELETED;
        updatedAt = now;
    }

    boolean isSuspended() {
        return status == AccountStatus.SUSPENDED;
    }

    boolean isActive() {
        return status == AccountStatus.ACTIVE;
    }

    long version() {
        return version;
    }

    AccountView view() {
        return new AccountView(
                id,
                handle,
                displayName,
                email,
                emailVerifiedAt,
                locale,
                timeZone,
                avatar,
                status,
                createdAt,
                updatedAt,
                walletChainId == null || walletAddress == null
                        ? null
                        : new WalletView(walletChainId, walletAddress),
                notificationAddress,
                statement,
                version);
    }
}
