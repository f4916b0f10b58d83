package com.rechain.dao.perf.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.services.ServiceName;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasedBuildTest {
    @TempDir Path checkout;

    @Test
    void findsTheCachesOfTheReleaseWhateverTheirHash() throws Exception {
        Path caches = Files.createDirectories(checkout.resolve(".dao/aot"));
        for (String service : ServiceName.texts()) {
            Files.createFile(caches.resolve(service + "-01ab.aot"));
        }

        assertThat(ReleasedBuild.in(checkout).caches())
                .containsEntry(ServiceName.GATEWAY, caches.resolve("gateway-01ab.aot"))
                .hasSize(5);
    }

    @Test
    void anUntrainedReleaseIsNoPeer() throws Exception {
        Files.createDirectories(checkout.resolve(".dao/aot/short"));

        assertThatThrownBy(() -> ReleasedBuild.in(checkout)).hasMessageContaining("./dao train");
    }
}
