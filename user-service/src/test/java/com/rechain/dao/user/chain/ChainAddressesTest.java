package com.rechain.dao.user.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Parsed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainAddressesTest {
    @ParameterizedTest
    @CsvSource({
        "'', 1, true",
        "eth:, 1, true",
        "ETH:, 1, true",
        "arb1:, 42161, true",
        "base:, 1, false",
        "loom:, 1, false",
        "loom:, 31337, true",
        "eth:, 31337, false",
        "eth:eth:, 1, false"
    })
    void aPrefixMustNotNameAnotherChain(String prefix, long chainId, boolean isAccepted) {
        assertThat(
                        ChainAddresses.parse(prefix + ChainAddresses.EXAMPLE, chainId)
                                instanceof Parsed.Accepted<Address>)
                .isEqualTo(isAccepted);
    }
}
