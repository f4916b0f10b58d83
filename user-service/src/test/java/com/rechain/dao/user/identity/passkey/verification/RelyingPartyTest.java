package com.rechain.dao.user.identity.passkey.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.shared.web.PlatformUrl;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RelyingPartyTest {
    @ParameterizedTest
    @CsvSource({
        "https://dao.example.org, dao.example.org, https://dao.example.org",
        "https://DAO.Example.org/, dao.example.org, https://dao.example.org",
        "https://dao.example.org:8443/app, dao.example.org, https://dao.example.org:8443",
        "http://localhost:8080, localhost, http://localhost:8080",
        "http://dao.localhost:8080, dao.localhost, http://dao.localhost:8080"
    })
    void passkeysBelongToTheNameOfThePublicAddress(String url, String id, String origin) {
        assertThat(RelyingParty.at(new PlatformUrl(url))).contains(new RelyingParty(id, origin));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://127.0.0.1:8080",
                "https://203.0.113.7",
                "https://127.1",
                "https://0x7f000001",
                "https://[::1]:8080",
                "http://dao.example.org",
                "ftp://localhost",
                "dao.example.org"
            })
    void thereAreNoneWhereBrowsersRefuseThem(String url) {
        assertThat(RelyingParty.at(new PlatformUrl(url))).isEmpty();
    }
}
