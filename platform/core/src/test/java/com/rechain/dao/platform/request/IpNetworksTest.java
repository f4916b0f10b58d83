package com.rechain.dao.platform.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpNetworksTest {
    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 192.0.2.1",
        "192.0.2.1:50123, 192.0.2.1",
        "::ffff:192.0.2.1, 192.0.2.1",
        "[::ffff:192.0.2.1]:443, 192.0.2.1",
        "2001:db8:1:2::1, 20010db800010002",
        "2001:DB8:1:2:ffff:0:0:9, 20010db800010002",
        "[2001:db8:1:2::1], 20010db800010002",
        "[2001:db8:1:2::1]:50123, 20010db800010002",
        "2001:db8:1:2::1:50123, 20010db800010002",
        "2001:db8:1:2:0:0:0:1:443, 20010db800010002",
        "2001:db8:1:3::1, 20010db800010003",
        "fe80::1%elsewhere0, fe80000000000000",
        "localhost, unknown",
        "hidden:80, unknown",
        "[:, unknown",
        "'', unknown"
    })
    void aNetworkIsAnIpv4AddressOrAnIpv6PrefixWhateverThePort(String address, String network) {
        assertThat(IpNetworks.of(address)).isEqualTo(network);
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "2001:db8::443", "2001:db8:1:2:3:4:5:80"})
    void theLastGroupOfAnAddressIsNoPort(String address) {
        assertThat(IpNetworks.withoutPort(address)).isEqualTo(address);
    }
}
