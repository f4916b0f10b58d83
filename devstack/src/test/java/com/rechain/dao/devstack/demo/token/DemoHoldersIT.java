package com.rechain.dao.devstack.demo.token;

import static com.rechain.dao.devstack.chain.contract.DemoToken.whole;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.EthereumEncoding;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoHoldersIT {

    @Test
    void everyVoterHoldsTheTokenAndASecondStartMintsNothing(@TempDir Path state) {
        try (Anvil anvil = Anvil.start(state)) {
            DemoTokenHolders.create(anvil.chain());
            DemoTokenHolders.create(anvil.chain());

            DemoToken token = new DemoToken(anvil.chain(), DemoTokenHolders.TOKEN);
            assertThat(token.totalSupply()).isEqualTo(whole(1_000_000));
            assertThat(token.balanceOf(DemoTokenHolders.VISITOR.address()))
                    .isEqualTo(whole(12_500));
            assertThat(TokenScript.shipped().votes())
                    .flatMap(TokenScript.Vote::ballots)
                    .map(ballot -> token.balanceOf(Signer.of(ballot.by()).address()))
                    .isNotEmpty()
                    .doesNotContain(BigInteger.ZERO);
            // The reason of this holder's ballot names the delegate.
            String delegate =
                    anvil.chain()
                            .call(
                                    token.address(),
                                    EthereumEncoding.call(
                                            "delegates(address)", Signer.of("holder 6").address()));
            assertThat(EthereumEncoding.address(delegate))
                    .isEqualTo(Signer.of("Ines Carvalho").address());
        }
    }
}
