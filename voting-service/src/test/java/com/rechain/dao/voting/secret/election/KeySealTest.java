package com.rechain.dao.voting.secret.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class KeySealTest {
    private final UUID vote = UUID.randomUUID();
    private final ElectionKeys keys = ElectionKeys.random();
    private final byte[] sealed = seal("internal").seal(vote, keys);

    @Test
    void aRunningVoteSurvivesANewSecretIfTheEarlierOneStaysListed() {
        assertThat(seal("internal", "own").open(vote, sealed)).isEqualTo(keys);
        assertThat(seal("rotated", "own", "internal").open(vote, sealed)).isEqualTo(keys);
    }

    @Test
    void withoutItsSecretTheDatabaseOpensNothing() {
        assertThatThrownBy(() -> seal("rotated").open(vote, sealed))
                .hasMessageContaining("DAO_SECRET_BALLOTS_SECRETS");
    }

    @Test
    void theKeysOfOneVoteDoNotPassForThoseOfAnother() {
        assertThatThrownBy(() -> seal("internal").open(UUID.randomUUID(), sealed))
                .isInstanceOf(IllegalStateException.class);
    }

    private static ElectionKeyCipher seal(String internal, String... own) {
        return new ElectionKeyCipher(SecretSettings.of(own), () -> Optional.of(internal));
    }
}
