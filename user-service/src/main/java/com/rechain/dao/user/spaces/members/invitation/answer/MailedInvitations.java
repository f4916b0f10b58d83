package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.spaces.core.space.SpaceService;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationKind;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.admin.InviteeLookup;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the link in a mail to its invitation, the account that may accept it, and the texts of
 * its page.
 */
@ApplicationScoped
class MailedInvitations {
    private final SpaceService spaces;
    private final AccountService accounts;
    private final Primary primary;
    private final UnconfirmedAccounts unconfirmed;

    MailedInvitations(
            SpaceService spaces,
            AccountService accounts,
            Primary primary,
            UnconfirmedAccounts unconfirmed) {
        this.spaces = spaces;
        this.accounts = accounts;
        this.primary = primary;
        this.unconfirmed = unconfirmed;
    }

    /** The template variables for the link's page. */
    Map<String, String> words(MailLink link) {
        Map<String, @Nullable String> words =
                new HashMap<>(Map.of("address", link.address(), "space", ""));
        invitation(link)
                .ifPresent(invitation -> {
                    SpaceView space =
                            spaces.find(new SpaceKey.ById(invitation.spaceId())).orElseThrow();
                    Optional<AccountView> accepting =
                            findAcceptingAccount(invitation, link).flatMap(accounts::find);
                    words.put("space", space.name());
                    words.put("spaceId", space.id().toString());
                    words.put("slug", space.slug());
                    words.put("message", invitation.offer().message());
                    words.put(
                            "invitedBy",
                            accounts.findActive(invitation.invitedBy())
                                    .map(AccountView::displayName)
                                    .orElse(null));
                    words.put("handle", accepting.map(AccountView::handle).orElse(null));
                    words.put("name", invitation.offer().name());
                    words.put(
                            "locale",
                            accepting.map(AccountView::locale).orElse(invitation.offer().locale()));
                });
        unconfirmed
                .findForLink(link)
                .ifPresent(account -> words.put("unconfirmedAccount", account.handle()));
        Map<String, String> known = new HashMap<>();
        words.forEach(
                (name, word) -> Optional.ofNullable(word).ifPresent(text -> known.put(name, text)));
        return known;
    }

    Optional<Invitation> invitation(MailLink link) {
        return Optional.ofNullable(link.subjectId())
                .flatMap(id -> primary.call(c -> InvitationRows.find(c, id)));
    }

    /** The invitation of the link, if the person has no account yet. */
    Optional<Invitation> findIfWithoutAccount(MailLink link) {
        return invitation(link)
                .filter(found ->
                        !isForAccount(found) && findAcceptingAccount(found, link).isEmpty());
    }

    static boolean isForAccount(Invitation invitation) {
        return invitation.invitee().kind() == InvitationKind.ACCOUNT;
    }

    /** The account that has confirmed the link's email address, if it may accept. */
    Optional<UUID> findAcceptingAccount(Invitation invitation, MailLink link) {
        UUID spaceId = invitation.spaceId();
        return PersonReference.parse(PersonReference.Kind.EMAIL, link.address())
                .map(person -> primary.call(c -> InviteeLookup.find(c, spaceId, List.of(person))))
                .flatMap(found -> found.values().stream().findFirst())
                .map(InviteeLookup.InviteeAccount::accountId)
                .filter(invitation.invitee()::mayBeAcceptedBy);
    }
}
