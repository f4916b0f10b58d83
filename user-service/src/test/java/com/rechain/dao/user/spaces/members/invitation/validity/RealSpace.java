package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationKind;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.sending.BulkInvitations;
import com.rechain.dao.user.spaces.members.invitation.validity.Stage.Actor;
import io.quarkus.narayana.jta.QuarkusTransaction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A new space in the running service, in which steps are taken. A step that is refused does
 * nothing.
 */
final class RealSpace {
    private static final String INVITATIONS =
            "SELECT * FROM invitation WHERE space_id = ? AND (account_id = ? OR kind = 'ADDRESS') ORDER BY created_at";
    private static final Map<String, String> REASON = Map.of("reason", "Spam.");

    final UUID id;
    final Actor owner;
    final Actor sender;
    final Actor guest;

    private final Stage stage;
    private final String openLink;
    // Their tokens would still work: they belong to no session that could have ended.
    private final Set<Actor> lockedOut = new HashSet<>();

    RealSpace(Stage stage) {
        this(stage, true);
    }

    RealSpace(Stage stage, boolean withOpenLink) {
        this.stage = stage;
        owner = stage.actor();
        sender = stage.actor();
        guest = stage.actor();
        Map<String, String> space =
                Map.of("slug", owner.handle(), "name", "Us", "joining", "REQUEST");
        id = UUID.fromString(stage.call(owner, "POST", "/spaces", space).required("id").asText());
        giveSender(SpaceRole.OWNER);
        openLink = withOpenLink ? createOpenLink() : "";
    }

    private String createOpenLink() {
        return stage.call(
                        sender, "POST", "/spaces/" + id + "/invitations", Map.of("openLink", true))
                .required("token")
                .asText();
    }

    /** The invitations of the guest, oldest first. */
    List<Invitation> invitations() {
        return stage.list(Sql.of(INVITATIONS, id, guest.id()), InvitationRows::invitation);
    }

    /** The role of the guest; empty if they are no member. */
    Optional<SpaceRole> role() {
        Sql role =
                Sql.of(
                        "SELECT role FROM membership WHERE space_id = ? AND account_id = ? AND state = 'ACTIVE'");
        return stage
                .list(role.with(id, guest.id()), row -> SpaceRole.valueOf(row.getString(1)))
                .stream()
                .findFirst();
    }

    void take(Step step) {
        switch (step) {
            case INVITE_HANDLE ->
                    call(
                            sender,
                            "POST",
                            "/invitations",
                            Map.of("handle", guest.handle(), "role", "ADMIN"));
            case INVITE_ADDRESS ->
                    call(
                            owner,
                            "POST",
                            "/invitations",
                            Map.of("email", guest.email().text(), "role", "AUTHOR"));
            case LIST -> transact(() -> stage.lists.send(id, List.of(listEntry()), owner.id()));
            case RESEND -> invitations().stream().findFirst().ifPresent(this::resend);
            case TAKE_BACK ->
                    invitations()
                            .forEach(one ->
                                    call(owner, "DELETE", "/invitations/" + one.id(), Map.of()));
            case SENDER_TO_ADMIN -> giveSender(SpaceRole.ADMIN);
            case SENDER_TO_MEMBER -> giveSender(SpaceRole.MEMBER);
            case SENDER_LEAVES -> call(sender, "POST", "/leave", Map.of());
            case REMOVE_SENDER -> call(owner, "DELETE", "/members/" + sender.id(), REASON);
            case BAN_SENDER -> ban(sender);
            case SUSPEND_SENDER ->
                    lockOut(sender, () -> stage.accounts.suspend(sender.id(), "Spam."));
            case ERASE_SENDER -> lockOut(sender, () -> stage.accounts.close(sender.id()));
            case RESTORE_SENDER -> restoreSender();
            case CONFIRM -> giveGuest(guest.email());
            case NEW_ADDRESS -> giveGuest(Stage.address("new-" + guest.handle()));
            case ACCEPT -> invitations().forEach(this::accept);
            case DECLINE ->
                    invitations()
                            .forEach(one ->
                                    asGuest("/users/me/invitations/" + one.id() + "/decline"));
            case OPEN_LINK -> asGuest("/invitation-links/" + openLink);
            case ADMIT -> admit();
            case LEAVE -> call(guest, "POST", "/leave", Map.of());
            case REMOVE -> call(owner, "DELETE", "/members/" + guest.id(), REASON);
            case BAN -> ban(guest);
            case LIFT_BAN -> call(owner, "DELETE", "/bans/" + guest.id(), Map.of());
            case ERASE -> lockOut(guest, () -> stage.accounts.close(guest.id()));
        }
    }

    BulkInvitations.Entry listEntry() {
        return new BulkInvitations.Entry(
                Invitee.Address.of(guest.email()), new InvitationOffer(SpaceRole.AUTHOR, null, ""));
    }

    /** Moves everything that has happened an hour into the past. */
    void anHourPasses() {
        String earlier = "%1$s = %1$s - INTERVAL 1 HOUR";
        Map.of(
                        "invitation",
                        List.of("created_at", "sent_at", "answered_at"),
                        "membership",
                        List.of("joined_at", "updated_at"))
                .forEach((table, columns) ->
                        stage.update(
                                "UPDATE %s SET %s WHERE space_id = ?"
                                        .formatted(
                                                table,
                                                columns.stream()
                                                        .map(earlier::formatted)
                                                        .collect(Collectors.joining(", "))),
                                id));
    }

    private void resend(Invitation invitation) {
        anHourPasses();
        call(owner, "POST", "/invitations/" + invitation.id() + "/resend", Map.of());
    }

    private void accept(Invitation invitation) {
        asGuest(
                invitation.invitee().kind() == InvitationKind.ADDRESS
                        ? "/invitation-links/" + stage.mailedToken(invitation.id())
                        : "/users/me/invitations/" + invitation.id() + "/accept");
    }

    private void admit() {
        call(guest, "POST", "/join-requests", Map.of());
        call(owner, "POST", "/join-requests/" + guest.id() + "/admit", Map.of());
    }

    private void restoreSender() {
        transact(
                () -> stage.accounts.restore(sender.id()).ifPresent(_ -> lockedOut.remove(sender)));
        call(owner, "DELETE", "/bans/" + sender.id(), Map.of());
        giveSender(SpaceRole.OWNER);
        call(sender, "POST", "/join", Map.of());
    }

    private void giveSender(SpaceRole role) {
        call(owner, "PUT", "/members/" + sender.id(), Map.of("role", role));
    }

    private void giveGuest(EmailAddress address) {
        if (!lockedOut.contains(guest)) {
            transact(() -> stage.addresses.assign(guest.id(), address));
        }
    }

    private void ban(Actor actor) {
        call(owner, "POST", "/bans", Map.of("userId", actor.id(), "reason", "Spam."));
    }

    private void lockOut(Actor actor, Runnable how) {
        transact(how);
        lockedOut.add(actor);
    }

    private void asGuest(String path) {
        if (!lockedOut.contains(guest)) {
            stage.call(guest, "POST", path, Map.of());
        }
    }

    private void call(Actor actor, String method, String path, Map<String, ?> body) {
        if (!lockedOut.contains(actor)) {
            stage.call(actor, method, "/spaces/" + id + path, body);
        }
    }

    private static void transact(Runnable work) {
        QuarkusTransaction.requiringNew().run(work);
    }
}
