package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.AddresslessAccounts;
import com.rechain.dao.user.identity.account.CloseOutcome;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import com.rechain.dao.user.spaces.core.changelog.ChangeLog;
import com.rechain.dao.user.spaces.core.changelog.LoggedChange;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.roster.RosterChanges;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.core.weight.WeightSource;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds, corrects and erases members without an email address, and logs each change. */
@ApplicationScoped
public class AddresslessMembers {

    /** The maximum number of members per shared email address, to prevent mail floods. */
    static final int MAX_SHARING = 10;

    static final String TOO_MANY_SHARING =
            "must not be an address that %d members share already".formatted(MAX_SHARING);

    // Skips the links of printed letters, which have no email address.
    private static final String END_MAILED_LINKS =
            "UPDATE mail_link SET revoked_at = ? WHERE account_id = ? AND kind = 'BALLOT' AND revoked_at IS NULL AND address <> ''";

    private final AddresslessAccounts accounts;
    private final AccountService accountService;
    private final ListAccess access;
    private final Roster roster;
    private final WeightLedger ledger;
    private final ChangeLog log;
    private final Primary primary;
    private final ReservedMemberships reservations;
    private final SpaceKinds kinds;

    AddresslessMembers(
            AddresslessAccounts accounts,
            AccountService accountService,
            ListAccess access,
            Roster roster,
            WeightLedger ledger,
            ChangeLog log,
            Primary primary,
            ReservedMemberships reservations,
            SpaceKinds kinds) {
        this.reservations = reservations;
        this.accounts = accounts;
        this.accountService = accountService;
        this.access = access;
        this.roster = roster;
        this.ledger = ledger;
        this.log = log;
        this.primary = primary;
        this.kinds = kinds;
    }

    /** The values of {@link ChangeKind#ADDRESSLESS} in the log. */
    public enum Step {
        ADDED,
        FROM_INVITATION,
        RENAMED,
        READDRESSED,
        ERASED,
        /** An admin has entered the member's own email address. */
        INVITED,
        /** The member has claimed the account and can sign in, under the same id. */
        TAKEN_OVER,
        /** The membership has moved to the account that has made the change. */
        MOVED
    }

    /**
     * Creates an account and admits it. Needs the roster lock, which supplies {@code now}.
     *
     * @throws ProblemException if the space is closed or full
     */
    @Transactional(TxType.MANDATORY)
    public MemberView admit(
            UUID spaceId, NewAddresslessMember person, Step step, UUID by, Instant now) {
        UUID id = accounts.create(spaceId, person.name(), person.sharedAddress(), person.locale());
        logStep(spaceId, id, step, by, now);
        return roster.admitAddressless(
                spaceId,
                id,
                SpaceRole.MEMBER,
                person.weight(),
                new RosterChanges.Reason(by, now, WeightSource.SET));
    }

    @Transactional
    MemberView add(SpaceKey key, UUID editorId, NewAddresslessMember person) {
        SpaceView space = access.require(key, editorId).space();
        kinds.policy(space.kind()).require(Feature.MEMBERS_WITHOUT_EMAIL);
        UUID spaceId = space.id();
        Instant now = ledger.lockExisting(spaceId);
        requireShareable(spaceId, person.sharedAddress(), now);
        return admit(spaceId, person, Step.ADDED, editorId, now);
    }

    @Transactional
    AddresslessDetails details(SpaceKey key, UUID editorId, UUID accountId) {
        KnownPerson person = require(access.require(key, editorId).space().id(), accountId);
        return new AddresslessDetails(
                person.name(), person.address(), reservations.ofMember(accountId).isPresent());
    }

    /** Updates name and shared email. A new address revokes the links mailed to the old one. */
    @Transactional
    void correct(SpaceKey key, UUID editorId, UUID accountId, AddresslessDetails wanted) {
        UUID spaceId = access.require(key, editorId).space().id();
        Instant now = ledger.lockExisting(spaceId);
        KnownPerson before = require(spaceId, accountId);
        boolean addressChanges =
                !before.mailbox().equals(KnownPerson.mailbox(wanted.sharedAddress()));
        if (addressChanges) {
            requireShareable(spaceId, wanted.sharedAddress(), now);
            revokeMailedLinks(accountId, now);
            logStep(spaceId, accountId, Step.READDRESSED, editorId, now);
        }
        if (!before.name().equals(wanted.name())) {
            logStep(spaceId, accountId, Step.RENAMED, editorId, now);
        }
        accounts.updateNameAndSharedAddress(
                accountId,
                wanted.name(),
                addressChanges ? wanted.sharedAddress() : before.address());
    }

    /** Closes the account of a current or former member, who cannot sign in to close it. */
    @Transactional
    void erase(SpaceKey key, UUID editorId, UUID accountId) {
        UUID spaceId = access.require(key, editorId).space().id();
        Instant now = ledger.lockExisting(spaceId);
        if (require(spaceId, accountId).isCurrent()) {
            reservations.release(accountId);
            roster.exclude(
                    spaceId,
                    accountId,
                    MembershipState.REMOVED,
                    new RosterChanges.Reason(editorId, now, WeightSource.LEFT));
        }
        if (!(accountService.close(accountId) instanceof CloseOutcome.Closed)) {
            throw PlatformProblem.STATE_CONFLICT.exception(
                    "Only the operators of the platform can release this account.");
        }
        logStep(spaceId, accountId, Step.ERASED, editorId, now);
    }

    /**
     * Changes or removes the email address of a current member. Needs the roster lock.
     *
     * @return the member's name
     */
    @Transactional(TxType.MANDATORY)
    public String readdress(UUID spaceId, UUID accountId, @Nullable String address, Instant now) {
        KnownPerson person = require(spaceId, accountId);
        if (!person.isCurrent()) {
            throw PlatformProblem.NOT_FOUND.exception("This person is not a member any more.");
        }
        if (Objects.equals(person.address(), address)) {
            reservations.release(accountId);
        } else {
            revokeMailedLinks(accountId, now);
        }
        accounts.updateNameAndSharedAddress(accountId, person.name(), address);
        return person.name();
    }

    private void revokeMailedLinks(UUID accountId, Instant now) {
        reservations.release(accountId);
        Sql.of(END_MAILED_LINKS, now, accountId).update(primary);
    }

    private KnownPerson require(UUID spaceId, UUID accountId) {
        return primary.call(c -> KnownPeopleRows.addressless(c, spaceId, accountId))
                .orElseThrow(() ->
                        PlatformProblem.NOT_FOUND.exception(
                                "The space has no such member without an address."));
    }

    private void requireShareable(UUID spaceId, @Nullable String address, Instant now) {
        if (address == null) {
            return;
        }
        String mailbox = KnownPerson.mailbox(address);
        Predicate<KnownPerson> usesMailbox = person -> person.mailbox().equals(mailbox);
        if (primary.call(c -> KnownPeopleRows.withOwnEmail(c, spaceId, now)).stream()
                .noneMatch(usesMailbox)) {
            throw unshareable(
                    "shared-address", "must be the address of a member or of an invited person");
        }
        if (primary.call(c -> KnownPeopleRows.addressless(c, spaceId)).stream()
                        .filter(usesMailbox.and(KnownPerson::isCurrent))
                        .count()
                >= MAX_SHARING) {
            throw unshareable("shared-often", TOO_MANY_SHARING);
        }
    }

    private static ProblemException unshareable(String rule, String message) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("sharedAddress " + message + ".")
                        .because("sharedAddress", rule, message));
    }

    /** Adds a step to the log of the space, in the current transaction. */
    public void logStep(UUID spaceId, UUID accountId, Step step, UUID by, Instant now) {
        log.add(
                spaceId,
                ChangeLog.Author.person(by, now),
                List.of(new LoggedChange(ChangeKind.ADDRESSLESS, accountId, null, step)));
    }
}
