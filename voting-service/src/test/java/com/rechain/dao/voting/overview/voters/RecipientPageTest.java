package com.rechain.dao.voting.overview.voters;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.voting.box.electorate.invitee.UnclaimedInvitee;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecipientPageTest {
    @Test
    void aPageTakesAccountsAndInviteesInTheOrderOfTheDatabase() {
        UUID first = new UUID(1, 0);
        UnclaimedInvitee second = new UnclaimedInvitee(new UUID(2, 0), UUID.randomUUID(), "1");
        List<UUID> accounts = List.of(first, new UUID(-1, 0));

        assertThat(RecipientPage.of(accounts, List.of(second), 2))
                .isEqualTo(new RecipientPage(List.of(first), List.of(second), second.id()));
        assertThat(RecipientPage.of(accounts, List.of(second), 3))
                .isEqualTo(new RecipientPage(accounts, List.of(second), null));
    }
}
