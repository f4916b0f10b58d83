package com.rechain.dao.user.spaces.imports.weightimport;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.imports.weightimport.RosterLookup.MatchedMember;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Checks each line of a weight import against the members of the space. */
final class WeightChecks {
    /** Receives the error of the line with this index. */
    interface LineErrorHandler {
        void add(int index, String rule, String message);
    }

    /** A line that can be used, and its index. */
    record Assignment(int index, MatchedMember member, Weight weight) {
        boolean changes() {
            return !member.weight().equals(weight);
        }
    }

    private WeightChecks() {}

    /** Returns the valid lines, and reports the others to {@code mistakes}. */
    static List<Assignment> check(
            List<WeightLine> lines,
            Map<PersonReference, MatchedMember> members,
            Editor editor,
            LineErrorHandler mistakes) {
        List<Assignment> valid = new ArrayList<>();
        Set<UUID> seen = new HashSet<>();
        for (int i = 0; i < lines.size(); i++) {
            PersonReference named = lines.get(i).member();
            MatchedMember member = members.get(named);
            if (member == null) {
                mistakes.add(i, "member", unknownMember(named));
                continue;
            }
            // A line that changes nothing needs no permission and no confirmed email.
            Assignment assignment = new Assignment(i, member, lines.get(i).weight());
            if (!seen.add(member.accountId())) {
                mistakes.add(i, "unique", "must not name the same member as an earlier line");
            } else if (assignment.changes() && !maySetWeight(editor, member)) {
                mistakes.add(i, "role", "must not name a member whose weight you may not set");
            } else if (assignment.changes() && isUnconfirmedEmail(named, member)) {
                mistakes.add(i, "confirmed", unconfirmed(named));
            } else {
                valid.add(assignment);
            }
        }
        return valid;
    }

    static boolean maySetWeight(Editor editor, MatchedMember member) {
        return editor.role().mayChange(member.role(), member.role())
                && (editor.role() == SpaceRole.OWNER
                        || !member.accountId().equals(editor.accountId()));
    }

    /** An unconfirmed email proves nothing: anyone can register with another's address. */
    private static boolean isUnconfirmedEmail(PersonReference named, MatchedMember member) {
        return named.kind() == PersonReference.Kind.EMAIL && !member.confirmed();
    }

    private static String unconfirmed(PersonReference member) {
        return ("must name a member by a confirmed address: %s is not confirmed yet. Ask this person to confirm it"
                        + " and import the list again, or name them by the handle that they have told you")
                .formatted(Cells.quote(member.value()));
    }

    private static String unknownMember(PersonReference member) {
        return "must name a member: no member of this space has the %s %s"
                .formatted(member.kind().field(), Cells.quote(member.value()));
    }
}
