package com.rechain.dao.platform.domain.userservice;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UserServiceClientTest {
    private static final UUID SPACE = UUID.randomUUID();
    private static final UUID USER = UUID.randomUUID();

    @Test
    void aKnownRoleIsPassedOn() {
        UserServiceClient client = answering("GUARDIAN");

        Membership guardian = new Membership.Member(SpaceRole.GUARDIAN);
        assertThat(client.membership(SPACE, USER)).isEqualTo(guardian);
        assertThat(client.exactMembership(SPACE, USER)).isEqualTo(guardian);
    }

    @Test
    void aRoleOfANewerVersionHasNoPrivilegesAndIsNeverCompared() {
        UserServiceClient client = answering("TREASURER");

        assertThat(client.membership(SPACE, USER))
                .isEqualTo(new Membership.Member(SpaceRole.MEMBER));
        assertThat(client.exactMembership(SPACE, USER)).isEqualTo(new Membership.Unknown());
        assertThat(client.membershipSince(SPACE, USER, Instant.EPOCH))
                .isEqualTo(new Membership.Unknown());
    }

    private static UserServiceClient answering(String role) {
        Object api =
                Proxy.newProxyInstance(
                        SpacesApi.class.getClassLoader(),
                        new Class<?>[] {SpacesApi.class, PeopleApi.class},
                        (_, _, _) -> new SpacesApi.MemberResponse(USER, role, null));
        return new UserServiceClient((SpacesApi) api, (PeopleApi) api);
    }
}
