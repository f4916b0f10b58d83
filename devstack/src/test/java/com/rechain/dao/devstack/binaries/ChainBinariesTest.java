package com.rechain.dao.devstack.binaries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainBinariesTest {

    @Test
    void choosesThePackageOfTheSystem() {
        assertThat(ChainBinaries.anvilFor("Mac OS X", "x86_64").spec()).contains("darwin-amd64@");
        assertThat(ChainBinaries.anvilFor("Linux", "aarch64").spec()).contains("linux-arm64@");
        assertThatThrownBy(() -> ChainBinaries.anvilFor("FreeBSD", "amd64"))
                .isInstanceOf(LaunchException.class)
                .hasMessageEndingWith("this is FreeBSD on amd64.");
    }

    @Test
    void refusesADownloadWithAnotherChecksum(@TempDir Path folder) throws IOException {
        Path tarball = Files.writeString(folder.resolve("anvil.tgz"), "something else");

        assertThatThrownBy(() -> ChainBinaries.anvilFor("Linux", "amd64").requireChecksum(tarball))
                .hasMessageContaining("wrong checksum");
    }
}
