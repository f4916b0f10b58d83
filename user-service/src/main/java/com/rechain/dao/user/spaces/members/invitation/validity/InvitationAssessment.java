package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationEnding;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Which of some people's unanswered invitations are still valid. Computing it writes nothing. */
public final class InvitationAssessment {
    private final Map<Invitee, InvitedPerson> people;
    private final Map<InvitedPerson, Invitation> valid = new HashMap<>();
    private final Map<InvitationEnding, List<UUID>> endings = new HashMap<>();

    private InvitationAssessment(Map<Invitee, InvitedPerson> people) {
        this.people = people;
    }

    /** Assesses accounts and email addresses. Do not pass open links, which name no person. */
    public static InvitationAssessment of(
            InvitationValidityQueries facts, Collection<? extends Invitee> invitees, Instant now)
            throws SQLException {
        InvitationAssessment assessment = new InvitationAssessment(facts.people(invitees));
        Map<InvitedPerson, List<Invitation>> unanswered =
                facts.unanswered(assessment.people.values());
        Function<UUID, InvitationSender> senders =
                facts.senders(unanswered.values().stream().flatMap(List::stream).toList());
        unanswered.forEach((person, own) ->
                assessment.add(person, own, InvitationRules.endings(person, own, senders, now)));
        return assessment;
    }

    private void add(
            InvitedPerson person, List<Invitation> own, Map<Invitation, InvitationEnding> ended) {
        for (Invitation one : own) {
            InvitationEnding ending = ended.get(one);
            if (ending == null) {
                valid.put(person, one);
            } else {
                endings.computeIfAbsent(ending, _ -> new ArrayList<>()).add(one.id());
            }
        }
    }

    /** The person behind one of the assessed invitees. */
    public InvitedPerson person(Invitee invitee) {
        return Objects.requireNonNull(people.get(invitee));
    }

    /** The person's one valid invitation, to their account or address. It may have expired. */
    public Optional<Invitation> valid(Invitee invitee) {
        return Optional.ofNullable(valid.get(person(invitee)));
    }

    /** The ids of the invalid invitations, grouped by how they end. */
    Map<InvitationEnding, List<UUID>> endings() {
        return endings;
    }
}
