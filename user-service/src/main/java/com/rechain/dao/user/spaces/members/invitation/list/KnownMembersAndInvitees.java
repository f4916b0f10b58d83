package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationAssessment;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitationValidityQueries;
import com.rechain.dao.user.spaces.members.invitation.validity.InvitedPerson;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up which people in an uploaded list are members or have a pending invitation. */
final class KnownMembersAndInvitees {
    private static final String EMAIL_OF_ACCOUNT = "SELECT email FROM account WHERE id = ?";

    private final Map<Invitee, UUID> members = new HashMap<>();
    private final Map<Invitee, Invitation> invitations = new HashMap<>();

    private KnownMembersAndInvitees() {}

    /** Looks the people up. The editor's own email matches even if it is not confirmed. */
    static KnownMembersAndInvitees load(
            Connection connection, Editor editor, List<Invitee> people, Instant now)
            throws SQLException {
        InvitationValidityQueries facts =
                new InvitationValidityQueries(connection, editor.space().id());
        InvitationAssessment assessment = InvitationAssessment.of(facts, people, now);
        Map<String, InvitedPerson> answerers =
                facts.lastRespondents(
                        people.stream()
                                .flatMap(one -> mailbox(one).stream())
                                .collect(Collectors.toSet()));
        Optional<String> editorMailbox =
                Sql.of(EMAIL_OF_ACCOUNT, editor.accountId())
                        .first(connection, row -> row.getString(1))
                        .flatMap(EmailAddress::parse)
                        .map(EmailAddress::mailbox);
        KnownMembersAndInvitees found = new KnownMembersAndInvitees();
        for (Invitee one : people) {
            Stream.concat(
                            Stream.of(assessment.person(one)),
                            mailbox(one).map(answerers::get).stream())
                    .filter(person -> person.state() == MembershipState.ACTIVE)
                    .findFirst()
                    .map(InvitedPerson::accountId)
                    .or(() ->
                            editorMailbox
                                    .filter(_ -> editorMailbox.equals(mailbox(one)))
                                    .map(_ -> editor.accountId()))
                    .ifPresent(id -> found.members.put(one, id));
            assessment
                    .valid(one)
                    .filter(invitation -> invitation.isPendingAt(now))
                    .ifPresent(invitation -> found.invitations.put(one, invitation));
        }
        return found;
    }

    Optional<UUID> member(Invitee person) {
        return Optional.ofNullable(members.get(person));
    }

    Optional<Invitation> invitation(Invitee person) {
        return Optional.ofNullable(invitations.get(person));
    }

    private static Optional<String> mailbox(Invitee person) {
        return person instanceof Invitee.Address address
                ? Optional.of(address.mailbox())
                : Optional.empty();
    }
}
