package com.rechain.dao.devstack.demo;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A space of the demo. All fields are optional in the file, except {@code founding} and {@code
 * members}.
 *
 * @param founding the body of the request that creates the space
 * @param logo the file name of a {@link com.rechain.dao.devstack.demo.picture.Drawing}; null for
 *     none
 * @param cover the same for the wide picture above the space
 * @param settings overrides of the template's settings
 * @param members the members by role and weight; the first one founds the space
 * @param invitations people who are invited and have not answered
 * @param joinRequests people who ask to join
 */
public record SpaceScript(
        Map<String, String> founding,
        @Nullable String logo,
        @Nullable String cover,
        Map<String, Object> settings,
        List<MemberGroup> members,
        List<Delegation> delegations,
        List<MembershipMessage> invitations,
        List<MembershipMessage> joinRequests,
        @Nullable MeetingScript meeting,
        List<ProposalScript> proposals) {

    public SpaceScript {
        settings = settings == null ? Map.of() : settings;
        delegations = orEmpty(delegations);
        invitations = orEmpty(invitations);
        joinRequests = orEmpty(joinRequests);
        proposals = orEmpty(proposals);
    }

    /** Members with the same role and weight. */
    public record MemberGroup(String role, String weight, List<String> handles) {}

    /** One member. */
    public record Member(String handle, String role, String weight) {}

    /**
     * A delegation of all of a member's weight. The delegate must not delegate further.
     *
     * @param topic the label of the proposals to which it applies; null for all proposals
     */
    public record Delegation(String from, String to, @Nullable String topic) {}

    /** An invitation to, or a join request from, the user with this handle. */
    public record MembershipMessage(String handle, String message) {}

    /** The space's name in URLs. */
    public String slug() {
        return field("slug");
    }

    public String name() {
        return field("name");
    }

    /** All members, the founder first. */
    public List<Member> roster() {
        return members.stream()
                .flatMap(group ->
                        group.handles().stream()
                                .map(handle -> new Member(handle, group.role(), group.weight())))
                .toList();
    }

    /** Returns an empty list for one that is missing in the file. */
    static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private String field(String name) {
        return founding.getOrDefault(name, "");
    }
}
