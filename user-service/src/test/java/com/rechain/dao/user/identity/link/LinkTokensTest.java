package com.rechain.dao.user.identity.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.id.Ids;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LinkTokensTest {
    private static final LinkTokens TOKENS = tokens("a secret");

    @Test
    void theTokenOfALinkIsAlwaysTheSameAndLeadsBackToIt() {
        UUID id = Ids.next();

        String token = TOKENS.tokenFor(id);

        assertThat(token).matches("[A-Za-z0-9_-]{43}").isEqualTo(tokens("a secret").tokenFor(id));
        assertThat(TOKENS.read(token)).contains(id);
    }

    @Test
    void aTokenWithAnyOtherCharacterIsRefused() {
        String token = TOKENS.tokenFor(Ids.next());

        for (int i = 0; i < token.length(); i++) {
            char other = token.charAt(i) == 'A' ? 'B' : 'A';
            String changed = token.substring(0, i) + other + token.substring(i + 1);
            assertThat(TOKENS.read(changed)).as(changed).isEmpty();
        }
        assertThat(TOKENS.read(token + "A")).isEmpty();
        assertThat(TOKENS.read("")).isEmpty();
    }

    @Test
    void tokensOfAnotherSecretAreRefused() {
        String token = TOKENS.tokenFor(Ids.next());

        assertThat(tokens("another secret").read(token)).isEmpty();
        // Without any secret, the key is random.
        LinkTokens random = new LinkTokens(Optional::empty, Optional::empty);
        assertThat(
                        new LinkTokens(Optional::empty, Optional::empty)
                                .read(random.tokenFor(Ids.next())))
                .isEmpty();
    }

    @Test
    void withoutASecretOfItsOwnTheInternalOneIsUsed() {
        UUID id = Ids.next();

        String token = new LinkTokens(Optional::empty, () -> Optional.of("internal")).tokenFor(id);

        assertThat(
                        new LinkTokens(() -> Optional.of(" "), () -> Optional.of("internal"))
                                .read(token))
                .contains(id);
    }

    private static LinkTokens tokens(String secret) {
        return new LinkTokens(() -> Optional.of(secret), Optional::empty);
    }
}
