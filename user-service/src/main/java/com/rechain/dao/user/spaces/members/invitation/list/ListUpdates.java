package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.addressless.AddresslessListComparison;
import com.rechain.dao.user.spaces.imports.addressless.ListedAddresslessPeople;
import com.rechain.dao.user.spaces.imports.list.ListLine;
import com.rechain.dao.user.spaces.imports.list.ListPreview.Change;
import com.rechain.dao.user.spaces.imports.list.ListPreview.RowView;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.imports.weightimport.WeightImportService;
import com.rechain.dao.user.spaces.imports.weightimport.WeightImportService.CurrentMemberWeight;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Updates existing members and invitees from an uploaded list. Empty cells change nothing. */
@ApplicationScoped
class ListUpdates {
    private static final String RENAME =
            "UPDATE invitation SET invitee_name = ? WHERE id = ? AND state = 'PENDING'";

    private final WeightImportService weights;
    private final MemberDetailsStore details;
    private final AddresslessListComparison addressless;
    private final Primary primary;

    ListUpdates(
            WeightImportService weights,
            MemberDetailsStore details,
            AddresslessListComparison addressless,
            Primary primary) {
        this.weights = weights;
        this.details = details;
        this.addressless = addressless;
        this.primary = primary;
    }

    /** A line, the pending invitation of its person, and what the line offers. */
    record Invited(ListLine line, Invitation pending, InvitationOffer offer) {}

    /**
     * The changes for one person.
     *
     * @param id the id of the account or the invitation
     */
    record Update(UUID id, RowView view) {
        Optional<String> after(String field) {
            return Objects.requireNonNull(view.changes()).stream()
                    .filter(change -> change.field().equals(field))
                    .map(Change::after)
                    .findFirst();
        }
    }

    /** Returns the updates of members, and marks unchanged members as skipped in the list. */
    List<Update> ofMembers(
            Editor editor, PeopleList list, List<ListedAddresslessPeople.Member> members) {
        List<UUID> ids =
                members.stream()
                        .filter(_ -> list.options().update())
                        .map(ListedAddresslessPeople.Member::id)
                        .toList();
        int decimals = list.decimals(editor.space().weightDecimals());
        Map<UUID, CurrentMemberWeight> found =
                new HashMap<>(
                        weights.find(editor, ids, decimals - editor.space().weightDecimals()));
        Map<UUID, MemberDetails> stored = details.findAll(editor.space().id(), ids);
        List<Update> updates = new ArrayList<>();
        for (ListedAddresslessPeople.Member one : members) {
            ListLine line = one.line();
            CurrentMemberWeight member = found.remove(one.id());
            List<Change> changes = new ArrayList<>();
            if (member == null) {
                list.skip(line, "joined", "is a member already", null);
                continue;
            }
            Weight weight = Objects.requireNonNullElse(line.weight(decimals), member.weight());
            if (!weight.equals(member.weight()) && !member.mayBeSet()) {
                list.skip(
                        line,
                        "weight-kept",
                        "is a member whose weight only an owner may change",
                        null);
                continue;
            }
            addIfChanged(changes, "weight", member.weight(), weight);
            addIfChanged(changes, "name", member.name(), one.newName());
            addIfChanged(changes, stored.get(one.id()), ListedDetails.of(list, line));
            if (changes.isEmpty()) {
                list.skip(line, "joined", "is a member already", null);
                continue;
            }
            RowView view =
                    new RowView(
                            line.row().number(),
                            line.text(),
                            member.name(),
                            weight.toString(),
                            null,
                            null,
                            null,
                            one.id(),
                            member.weight().toString(),
                            null,
                            null,
                            changes);
            updates.add(new Update(one.id(), view));
        }
        return updates;
    }

    /** Returns the updates of invitees, and marks unchanged invitees as skipped in the list. */
    List<Update> ofInvitees(
            Editor editor, PeopleList list, List<Invited> invitees, Weight defaultWeight) {
        Map<UUID, MemberDetails> stored =
                details.findAll(
                        editor.space().id(),
                        invitees.stream().map(one -> one.pending().id()).toList());
        List<Update> updates = new ArrayList<>();
        for (Invited one : invitees) {
            ListLine line = one.line();
            InvitationOffer before = one.pending().offer();
            InvitationOffer after = one.offer();
            Weight weightBefore =
                    InviteeLine.scaled(
                            Objects.requireNonNullElse(before.weight(), defaultWeight),
                            list,
                            editor.space());
            Weight weight =
                    Objects.requireNonNullElse(
                            after.weight(),
                            InviteeLine.scaled(defaultWeight, list, editor.space()));
            MemberDetails storedDetails =
                    stored.getOrDefault(one.pending().id(), MemberDetails.NONE);
            MemberDetails listed = ListedDetails.of(list, line);
            boolean isReplaced = !one.pending().offersTheSameAs(after);
            boolean hasSameNumber =
                    storedDetails.number() != null
                            && storedDetails.number().equals(listed.number());
            boolean mayRename = list.options().update() && (before.name() == null || hasSameNumber);
            boolean updatesName =
                    one.pending().invitee() instanceof Invitee.Address && (isReplaced || mayRename);
            List<Change> changes = new ArrayList<>();
            addIfChanged(changes, "weight", weightBefore, weight);
            addIfChanged(changes, "role", before.role(), after.role());
            addIfChanged(changes, "name", before.name(), updatesName ? after.name() : null);
            addIfChanged(changes, storedDetails, listed);
            if (changes.isEmpty() && !isReplaced) {
                list.skip(line, "invited", "is invited already", null);
                continue;
            }
            RowView view =
                    new RowView(
                            line.row().number(),
                            line.text(),
                            after.name(),
                            Objects.toString(after.weight(), null),
                            isReplaced ? after.role() : null,
                            after.locale(),
                            after.message().isEmpty() ? null : after.message(),
                            null,
                            weightBefore.toString(),
                            null,
                            null,
                            changes);
            updates.add(new Update(one.pending().id(), view));
        }
        return updates;
    }

    /** Needs the roster lock. The caller replaces invitations whose weight or role changes. */
    void apply(SpaceKey key, Editor editor, List<Update> updates) {
        Map<UUID, Weight> newWeights = new LinkedHashMap<>();
        Map<UUID, MemberDetails> newDetails = new HashMap<>();
        for (Update one : updates) {
            if (one.view().userId() == null) {
                one.after("name").ifPresent(name -> Sql.of(RENAME, name, one.id()).update(primary));
            } else {
                one.after("name").ifPresent(name -> addressless.rename(editor, one.id(), name));
                one.after("weight")
                        .flatMap(Weight::parse)
                        .ifPresent(weight -> newWeights.put(one.id(), weight));
            }
            newDetails.put(
                    one.id(),
                    new MemberDetails(
                            one.after("number").orElse(null),
                            one.after("postalAddress").orElse(null)));
        }
        newDetails.values().removeIf(MemberDetails.NONE::equals);
        details.store(editor.space().id(), newDetails);
        if (!newWeights.isEmpty()) {
            weights.set(key, editor, newWeights);
        }
    }

    private static void addIfChanged(
            List<Change> changes, @Nullable MemberDetails stored, MemberDetails listed) {
        MemberDetails before = Objects.requireNonNullElse(stored, MemberDetails.NONE);
        addIfChanged(changes, "number", before.number(), listed.number());
        addIfChanged(changes, "postalAddress", before.postalAddress(), listed.postalAddress());
    }

    private static void addIfChanged(
            List<Change> changes, String field, @Nullable Object before, @Nullable Object after) {
        if (after != null && !after.equals(before)) {
            changes.add(new Change(field, Objects.toString(before, ""), after.toString()));
        }
    }
}
