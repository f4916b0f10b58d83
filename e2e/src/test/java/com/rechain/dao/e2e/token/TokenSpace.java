package com.rechain.dao.e2e.token;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Wallet;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Founds the community of a token's holders. */
public final class TokenSpace {
    private TokenSpace() {}

    /** The path at which the platform describes a token. */
    static String path(DemoToken token) {
        return "/api/v1/chains/" + LocalChain.ID + "/tokens/" + token.address();
    }

    /** Returns once a new vote would count the present balances. */
    public static Community found(DemoToken token, Wallet wallet, List<String> excluded) {
        // A vote reads the chain as it was a second before its start.
        Instant counted = token.chain().finalizeAll().time().plusSeconds(2);
        SignedIn founder = SignedIn.withWallet(Platform.anyone(), wallet);
        founder.api().put(path(token), Map.of()).orFail();
        Map<String, Object> rule =
                Map.of("chainId", LocalChain.ID, "contract", token.address(), "excluded", excluded);
        Reply space =
                founder.api()
                        .post(
                                "/api/v1/spaces",
                                Map.of(
                                        "slug",
                                        Community.freshHandle(),
                                        "name",
                                        "Holders",
                                        "about",
                                        "For a test",
                                        "visibility",
                                        "PUBLIC",
                                        "token",
                                        rule))
                        .orFail();
        Waiting.until(() -> founder.api().get(path(token)).text("state"), "READY"::equals);
        Waiting.until(Instant::now, counted::isBefore);
        return new Community(UUID.fromString(space.text("id")), founder, List.of());
    }
}
