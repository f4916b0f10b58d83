package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What docs/access.md promises after each step. It has no clock and shares no code with the rules.
 */
final class ExpectedSpace {
    private final List<Letter> sent = new ArrayList<>();

    /** The one that was sent last is at the end. */
    private final List<Letter> pending = new ArrayList<>();

    /** Those that were sent before the guest declined, left or was kept out. */
    private final List<Letter> outdated = new ArrayList<>();

    private @Nullable MembershipState state;
    private @Nullable SpaceRole role;
    private boolean senderIsOwner = true;
    private boolean senderIsErased;
    private boolean linkWorks = true;
    private boolean ownsAddress;
    private boolean hasMoved;
    private boolean hasAnsweredAddress;
    private boolean hasDeclined;
    private boolean isErased;

    private record Letter(int number, boolean byAddress) {
        SpaceRole role() {
            return byAddress ? SpaceRole.AUTHOR : SpaceRole.ADMIN;
        }
    }

    /** For each invitation of the guest, oldest first, whether it is pending. */
    List<Boolean> pending() {
        return sent.stream().map(pending::contains).toList();
    }

    Optional<SpaceRole> role() {
        return Optional.ofNullable(role).filter(_ -> state == MembershipState.ACTIVE);
    }

    /** Whether the step would send a request: some act only on invitations that were sent. */
    boolean allows(Step step) {
        return !sent.isEmpty()
                || !Set.of(Step.RESEND, Step.TAKE_BACK, Step.ACCEPT, Step.DECLINE).contains(step);
    }

    void take(Step step) {
        switch (step) {
            case INVITE_HANDLE ->
                    when(senderIsOwner && !isErased && !isInOrBanned(), () -> invite(false));
            case INVITE_ADDRESS -> when(!(ownsAddress && isInOrBanned()), () -> invite(true));
            case LIST ->
                    when(
                            !hasAnsweredAddress && !(ownsAddress && (state != null || hasDeclined)),
                            () -> invite(true));
            case RESEND -> when(!sent.isEmpty(), this::resendFirst);
            case TAKE_BACK -> pending.clear();
            case SENDER_TO_ADMIN -> senderLosesRole(true);
            case SENDER_TO_MEMBER, SENDER_LEAVES, REMOVE_SENDER, BAN_SENDER, SUSPEND_SENDER ->
                    senderLosesRole(false);
            case ERASE_SENDER -> {
                senderLosesRole(false);
                senderIsErased = true;
            }
            case RESTORE_SENDER -> senderIsOwner = !senderIsErased;
            case CONFIRM -> when(!isErased, this::confirm);
            case NEW_ADDRESS -> {
                ownsAddress = false;
                hasMoved = true;
            }
            case ACCEPT -> when(!isErased, () -> sent.forEach(this::accept));
            case DECLINE -> own().ifPresent(this::decline);
            case OPEN_LINK -> when(linkWorks && !isErased, this::useOpenLink);
            case ADMIT -> when(!isErased && !isInOrBanned(), () -> join(SpaceRole.MEMBER));
            case LEAVE ->
                    when(state == MembershipState.ACTIVE, () -> keepOut(MembershipState.LEFT));
            case REMOVE ->
                    when(state == MembershipState.ACTIVE, () -> keepOut(MembershipState.REMOVED));
            case BAN ->
                    when(
                            !isErased && state != MembershipState.BANNED,
                            () -> keepOut(MembershipState.BANNED));
            case LIFT_BAN ->
                    when(state == MembershipState.BANNED, () -> keepOut(MembershipState.REMOVED));
            case ERASE -> erase();
        }
    }

    private void invite(boolean byAddress) {
        if (pending.stream().noneMatch(one -> one.byAddress() == byAddress)) {
            when(ownsAddress, pending::clear);
            sent.add(new Letter(sent.size(), byAddress));
            pending.add(sent.getLast());
        }
    }

    private void resendFirst() {
        if (pending.remove(sent.getFirst())) {
            pending.add(sent.getFirst());
            outdated.remove(sent.getFirst());
        }
    }

    private void senderLosesRole(boolean isAdmin) {
        senderIsOwner = false;
        linkWorks &= isAdmin;
        pending.removeIf(one -> !one.byAddress());
    }

    private void confirm() {
        ownsAddress = true;
        pending.removeIf(one -> isInOrBanned() || outdated.contains(one));
        when(pending.size() == 2, pending::removeFirst);
    }

    private void accept(Letter letter) {
        if (pending.contains(letter)) {
            Letter latest = letter.byAddress() ? pending.getLast() : letter;
            pending.remove(letter);
            boolean joins = !isInOrBanned() && !outdated.contains(letter);
            hasAnsweredAddress |= letter.byAddress() && (joins || state == MembershipState.ACTIVE);
            when(joins, () -> join(latest.role()));
            when(letter.byAddress() && !hasMoved, this::confirm);
        }
    }

    private void decline(Letter letter) {
        hasDeclined = true;
        hasAnsweredAddress |= letter.byAddress();
        outdated.addAll(pending);
        pending.remove(letter);
    }

    private void useOpenLink() {
        boolean isWelcome = own().isPresent() || state == null || state == MembershipState.LEFT;
        when(isWelcome, () -> join(own().map(Letter::role).orElse(SpaceRole.MEMBER)));
    }

    private void join(SpaceRole given) {
        state = MembershipState.ACTIVE;
        role = given;
        own().ifPresent(pending::remove);
    }

    private void keepOut(MembershipState next) {
        state = next;
        outdated.addAll(pending);
        own().ifPresent(pending::remove);
    }

    private void erase() {
        keepOut(MembershipState.LEFT);
        isErased = true;
        ownsAddress = false;
        hasAnsweredAddress = false;
    }

    /** The invitation that the guest sees in the app. */
    private Optional<Letter> own() {
        return pending.stream().filter(one -> ownsAddress || !one.byAddress()).findFirst();
    }

    private boolean isInOrBanned() {
        return state == MembershipState.ACTIVE || state == MembershipState.BANNED;
    }

    private static void when(boolean condition, Runnable action) {
        if (condition) {
            action.run();
        }
    }
}
